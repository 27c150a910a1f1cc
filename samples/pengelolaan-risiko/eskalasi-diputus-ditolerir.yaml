# Risiko dieskalasi kepada koordinator (baris 11 huruf b), yang menilainya dapat ditolerir (baris 13 huruf b).
kasus: eskalasi-diputus-ditolerir
sop: pengelolaan-risiko
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  risiko_perlu_ditangani: true
  tindak_lanjut_risiko: eskalasi
  keputusan_eskalasi: ditolerir
