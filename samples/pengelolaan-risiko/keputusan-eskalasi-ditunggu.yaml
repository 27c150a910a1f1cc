# Pengajuan eskalasi sudah dianalisis (baris 12); keputusannya pada baris 13 belum ada.
kasus: keputusan-eskalasi-ditunggu
sop: pengelolaan-risiko
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  risiko_perlu_ditangani: true
  tindak_lanjut_risiko: eskalasi
