# Dua peserta lulus pada prakualifikasi pertama: gagal, dan prakualifikasi diulang sebagai putaran berikutnya.
kasus: pertama-dua-lulus-gagal
sop: prakualifikasi
regulasi: perpres-16-2018
tanggal: 2020-06-02
fakta:
  jumlah_peserta: 3
  jumlah_lulus: 2
  prakualifikasi_ulang: tidak
