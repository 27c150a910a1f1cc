# PPK menyusun perencanaan sendiri, sehingga baris 4 dan 5 dilewati.
# Baris 3 huruf b: "Jika tidak, maka dilanjutkan dengan identifikasi kebutuhan barang/jasa".
kasus: asistensi-tidak-diperlukan
sop: perencanaan-pengadaan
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
  perlu_asistensi: false
