# Pelaku usaha sudah dipilih (baris 4); berapa yang memenuhi syarat pada baris 5 belum diketahui.
kasus: hasil-evaluasi-pelaku-usaha-ditunggu
sop: analisa-pelaku-usaha
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100002"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  pagu: 1250000000
  hps: 1198000000
  perangkat_daerah: Dinas Kesehatan
