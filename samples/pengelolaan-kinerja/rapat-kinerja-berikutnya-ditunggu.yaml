# Rekomendasi rapat pertama sudah dijalankan; hasil rapat kedua pada baris 18 belum ada.
kasus: rapat-kinerja-berikutnya-ditunggu
sop: pengelolaan-kinerja
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  rencana_disetujui: true
  hasil_rapat: rekomendasi-disetujui
