# Dokumen lengkap, tetapi metode kualifikasi pada baris 6 belum ditetapkan.
kasus: metode-kualifikasi-belum-ditetapkan
sop: persiapan-pemilihan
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
  dokumen_lengkap: true
