# Hanya hal di luar HPS, KAK/spesifikasi dan rancangan kontrak yang diubah: Pokja langsung membuat adendum.
# Baris 4 angka 6: "Jika mengunduh isi dokumen pemilihan maka dilakukan adendum" (dibaca mengubah, AN-23).
kasus: adendum-hal-lain-tanpa-persetujuan-ppk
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
  perubahan_dokumen: [lainnya]
  jumlah_penawaran: 5
  ada_sanggah: false
