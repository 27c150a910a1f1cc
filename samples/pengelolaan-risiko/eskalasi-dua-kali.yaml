# Dua eskalasi: yang pertama diputus penanganan lanjutan, yang kedua ditolerir; jawaban berpasangan per
# kunjungan.
kasus: eskalasi-dua-kali
sop: pengelolaan-risiko
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  risiko_perlu_ditangani: true
  tindak_lanjut_risiko: [eskalasi, eskalasi]
  keputusan_eskalasi: [penanganan-lanjutan, ditolerir]
