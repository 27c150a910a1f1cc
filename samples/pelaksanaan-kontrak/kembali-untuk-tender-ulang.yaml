# PA/KPA menolak hasil pemilihan dan memerintahkan tender ulang (baris 5 huruf c).
kasus: kembali-untuk-tender-ulang
sop: pelaksanaan-kontrak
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
  hasil_disetujui: false
  sepakat: false
  keputusan_pa: tender-ulang
