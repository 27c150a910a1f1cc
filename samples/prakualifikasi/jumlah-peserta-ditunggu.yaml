# Batas waktu pertama belum lewat, sehingga baris 6 menunggu jumlah peserta.
kasus: jumlah-peserta-ditunggu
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
