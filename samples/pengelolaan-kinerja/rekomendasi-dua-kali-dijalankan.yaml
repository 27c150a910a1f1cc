# Dua rapat menyetujui rekomendasi, sehingga baris 12 sampai 18 dijalani tiga kali.
# Baris 18: "Menyetujui rekomendasi perbaikan untuk dieksekusi".
kasus: rekomendasi-dua-kali-dijalankan
sop: pengelolaan-kinerja
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  rencana_disetujui: true
  hasil_rapat: [rekomendasi-disetujui, rekomendasi-disetujui, indikator-selesai]
