# Surat tugas berakhir pada hari akun dibuat; tanggalnya tetap dipakai dan belum mendahului (baris 7).
kasus: masa-audit-tepat-pada-hari-akun-dibuat
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  berkas_lengkap: true
  masa_audit_selesai: 2020-04-01
  sudah_pelatihan: true
