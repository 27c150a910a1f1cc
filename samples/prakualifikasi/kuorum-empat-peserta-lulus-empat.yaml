# Empat peserta, lebih dari kuorum pada baris 6 dan pada pembuktian (baris 9).
kasus: kuorum-empat-peserta-lulus-empat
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
  jumlah_peserta: 4
  jumlah_lulus: 4
