# Dua peserta, lalu empat setelah waktu diperpanjang: jumlah yang diatur tersurat.
# Baris 7 huruf a: "Jika peserta yang menawar lebih dari 3 maka dilanjutkan dengan evaluasi".
kasus: kuorum-empat-setelah-perpanjangan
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
  jumlah_peserta_perpanjangan: 4
  jumlah_lulus: 3
