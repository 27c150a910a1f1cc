# Masa audit menurut surat tugas sudah lewat pada hari akun dibuat: dipakai, tetapi diperingatkan (baris 7).
kasus: masa-audit-mendahului-tanggal-kasus
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  berkas_lengkap: true
  masa_audit_selesai: 2020-03-31
  sudah_pelatihan: true
