# Barang Rp10.000.000.000 jauh di bawah ambangnya, 100 M: Pokja yang menetapkan (baris 11). Bahwa nilainya tepat
# sebesar ambang jasa konsultansi tidak berarti apa-apa baginya.
kasus: barang-10-miliar-ditetapkan-pokja
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100006"
  nama: Pengadaan Alat Kesehatan RSUD
  jenis: barang
  pagu: 10000000000
  hps: 9950000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
