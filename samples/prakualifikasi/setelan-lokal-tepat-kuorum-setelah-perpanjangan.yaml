# Kuorum setempat dua: seorang peserta masih kurang, tepat dua setelah perpanjangan terpenuhi (baris 7).
kasus: setelan-lokal-tepat-kuorum-setelah-perpanjangan
sop: prakualifikasi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
parameter:
  kuorum_peserta: 2
paket:
  kode_rup: "25100007"
  nama: Jasa Konsultansi Pengawasan Rehabilitasi Jaringan Irigasi
  jenis: konsultansi
  pagu: 780000000
  hps: 765500000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  jumlah_peserta: 1
  jumlah_peserta_perpanjangan: 2
  jumlah_lulus: 3
