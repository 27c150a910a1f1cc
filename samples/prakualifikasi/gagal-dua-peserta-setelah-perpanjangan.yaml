# Peserta tetap dua setelah perpanjangan, maka kualifikasi gagal dan PPK menerima laporannya (baris 10).
# Baris 7 huruf b: "Jika peserta tetap kurang dari 3 maka kualifikasi dinyatakan gagal".
kasus: gagal-dua-peserta-setelah-perpanjangan
sop: prakualifikasi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100007"
  nama: Jasa Konsultansi Pengawasan Rehabilitasi Jaringan Irigasi
  jenis: konsultansi
  pagu: 780000000
  hps: 765500000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  jumlah_peserta: 2
  jumlah_peserta_perpanjangan: 2
