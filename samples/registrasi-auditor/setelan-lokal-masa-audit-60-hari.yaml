# LPSE menyetel masa audit bawaan menjadi 60 hari: 1 April + 60 hari = 31 Mei, ditandai setelan-lokal (baris
# 7).
kasus: setelan-lokal-masa-audit-60-hari
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
parameter: {masa_audit_hari: 60}
fakta:
  berkas_lengkap: true
  sudah_pelatihan: true
