# Barang seharga di atas 10 M tetap di bawah ambang umum: ambang 10 M hanya bagi konsultansi (baris 11).
kasus: barang-kurang-satu-rupiah-dari-100-miliar
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100004"
  nama: Pengadaan Alat Kesehatan RSUD
  jenis: barang
  pagu: 99999999999
  hps: 98750000000
  perangkat_daerah: Dinas Pendidikan
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 4
  ada_sanggah: false
