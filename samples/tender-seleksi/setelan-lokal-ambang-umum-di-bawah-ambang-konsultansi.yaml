# Ambang umum disetel Rp5.000.000.000, di bawah ambang jasa konsultansi: barang Rp6.000.000.000 ditetapkan PA/KPA, dan
# ambang jasa konsultansi (Rp10.000.000.000) tidak mengenainya (baris 11).
kasus: setelan-lokal-ambang-umum-di-bawah-ambang-konsultansi
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
parameter: {ambang_pa_umum: 5000000000}
paket:
  kode_rup: "25100006"
  nama: Pengadaan Alat Kesehatan RSUD
  jenis: barang
  pagu: 6000000000
  hps: 5950000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
