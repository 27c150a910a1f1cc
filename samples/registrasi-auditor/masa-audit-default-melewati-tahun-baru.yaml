# 15 Desember 2020 + 30 hari kalender = 14 Januari 2021; masa audit ditulis kosong (null) (baris 7).
kasus: masa-audit-default-melewati-tahun-baru
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2020-12-15
fakta:
  berkas_lengkap: true
  masa_audit_selesai: null
  sudah_pelatihan: true
