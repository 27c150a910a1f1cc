# Dokumen lengkap pada reviu pertama dan Pokja menetapkan pascakualifikasi (baris 6 angka 2).
kasus: dokumen-lengkap-pascakualifikasi
sop: persiapan-pemilihan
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
  dokumen_lengkap: true
  metode_kualifikasi: pascakualifikasi
