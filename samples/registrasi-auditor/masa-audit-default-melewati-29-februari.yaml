# 10 Februari 2024 + 30 hari kalender = 11 Maret 2024, karena Februari 2024 berhari 29 (baris 7).
kasus: masa-audit-default-melewati-29-februari
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2024-02-10
fakta:
  berkas_lengkap: true
  sudah_pelatihan: true
