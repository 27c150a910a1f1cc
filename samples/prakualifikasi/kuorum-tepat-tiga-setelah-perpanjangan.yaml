# Baris 7 hanya mengatur "lebih dari 3" dan "tetap kurang dari 3"; tepat tiga dibaca terpenuhi, sama dengan
# baris 6 (tafsir AN-33).
kasus: kuorum-tepat-tiga-setelah-perpanjangan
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
  jumlah_peserta_perpanjangan: 3
  jumlah_lulus: 3
