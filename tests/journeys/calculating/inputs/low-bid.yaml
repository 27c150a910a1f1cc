daftar_hitam: []
fakta:
  jumlah_penawaran: 3
  perubahan_dokumen: []
kasus: harga-rendah
paket:
  hps: 880000000
  jenis: barang
  nama: Pengadaan Meja
  pagu: 900000000
penyedia:
- nama: PT Contoh Enam
  npwp: 00.666.777.8-735.000
  penawaran:
    harga: 703999999
    tanggal: 2026-11-13
- nama: PT Contoh Tujuh
  npwp: 00.777.888.9-735.000
  penawaran:
    harga: 704000000
    tanggal: 2026-11-13
- nama: PT Contoh Delapan
  npwp: 00.888.999.0-735.000
  penawaran:
    harga: 871000000
    tanggal: 2026-11-16
regulasi: perbup-balangan-21-2020
sop: tender-seleksi
tanggal: 2026-11-02
isian:
  surat-harga-rendah: {tanggal: 2026-11-17}
