# Dua penawaran, lalu tepat tiga setelah perpanjangan; teks tidak menyebut angkanya (AN-34).
# Baris 9 huruf a: "Jika jumlah peserta terpenuhi maka dilanjutkan dengan pembukaan dokumen".
kasus: penawaran-terpenuhi-setelah-perpanjangan
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100003"
  nama: Pengadaan Mobil Ambulans Puskesmas
  jenis: barang
  pagu: 2400000000
  hps: 2352000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 2
  jumlah_penawaran_perpanjangan: 3
  ada_sanggah: false
