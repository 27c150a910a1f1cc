# Paket barang di atas ambang umum ditetapkan PA/KPA (baris 11).
kasus: barang-di-atas-100-miliar-ditetapkan-pa
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100004"
  nama: Pengadaan Alat Kesehatan RSUD
  jenis: barang
  pagu: 125000000000
  hps: 123500000000
  perangkat_daerah: Dinas Pendidikan
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 4
  ada_sanggah: false
