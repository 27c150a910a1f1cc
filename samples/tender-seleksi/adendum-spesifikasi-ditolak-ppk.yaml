# Spesifikasi dan hal lain hendak diubah, tetapi PPK menolak: dokumen lama berlaku, tanpa adendum.
# Baris 5 huruf b: "Jika PPK menolak perubahan tersebut maka dokumen pemilihan sebelumnya tetap berlaku".
kasus: adendum-spesifikasi-ditolak-ppk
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
  perubahan_dokumen: [kak-spesifikasi, lainnya]
  ppk_setuju_perubahan: false
  jumlah_penawaran: 3
  ada_sanggah: false
