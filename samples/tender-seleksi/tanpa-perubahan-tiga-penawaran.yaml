# Jalan terpendek: dokumen tidak diubah, tiga penawaran, tidak ada sanggah.
# Baris 13 huruf a: "Jika tidak ada sanggah maka laporan hasil pemilihan penyedia disampaikan ke PPK".
kasus: tanpa-perubahan-tiga-penawaran
sop: tender-seleksi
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
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
