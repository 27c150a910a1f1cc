# Eskalasi diputus dengan penanganan lanjutan oleh pemilik risiko (baris 13 huruf a), kembali ke baris 6.
kasus: eskalasi-diputus-penanganan-lanjutan
sop: pengelolaan-risiko
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  risiko_perlu_ditangani: true
  tindak_lanjut_risiko: [eskalasi, ditolerir]
  keputusan_eskalasi: penanganan-lanjutan
