# Jalan terpendek: spesifikasi dan RAB disetujui (baris 4), HPS disusun PPK sendiri.
# Baris 5 huruf b: "Jika tidak, maka dilanjutkan dengan penetapan spek teknis/KAK, HPS dan rancangan kontrak".
kasus: spek-disetujui-tanpa-pendampingan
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
  spek_rab_disetujui: true
  perlu_pendampingan: false
