# Baris 11 huruf a melanjutkan pengelolaan pada baris 6; pada putaran kedua risikonya ditolerir (huruf c).
kasus: risiko-dilanjutkan-satu-putaran
sop: pengelolaan-risiko
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  risiko_perlu_ditangani: true
  tindak_lanjut_risiko: [lanjut, ditolerir]
