# Hanya penolakan yang dijawab: pada kunjungan kedua baris 4 jawabannya habis dan kasus menunggu.
kasus: spek-ditolak-reviu-ulang-ditunggu
sop: persiapan-pengadaan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100004"
  nama: Pengadaan Komputer Laboratorium SMP
  jenis: barang
  pagu: 3600000000
  hps: 3540000000
  perangkat_daerah: Dinas Pendidikan
fakta:
  spek_rab_disetujui: false
