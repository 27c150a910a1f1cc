# Kuorum yang disetel sama dengan bawaannya tetap keputusan setempat, maka ditandai setelan-lokal (baris 8).
kasus: setelan-lokal-sama-dengan-bawaan
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
parameter: {kuorum_penawaran: 3}
paket:
  kode_rup: "25100004"
  nama: Pengadaan Komputer Laboratorium SMP
  jenis: barang
  pagu: 3600000000
  hps: 3540000000
  perangkat_daerah: Dinas Pendidikan
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
