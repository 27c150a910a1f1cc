# Pesertanya cukup, tetapi hanya dua yang lulus pembuktian.
# Baris 9 huruf b: "Jika peserta yang dinyatakan lulus kurang dari 3 maka prakualifikasi dinyatakan gagal".
kasus: gagal-hanya-dua-yang-lulus
sop: prakualifikasi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100002"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  pagu: 1250000000
  hps: 1198000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  jumlah_peserta: 5
  jumlah_lulus: 2
