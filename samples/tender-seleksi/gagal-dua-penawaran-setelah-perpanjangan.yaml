# Penawaran tetap dua, kurang dari kuorum tiga (AN-34), maka tender gagal dan berakhir.
# Baris 9 huruf b: "Jika jumlah peserta masih belum terpenuhi maka tender/seleksi dinyatakan gagal".
kasus: gagal-dua-penawaran-setelah-perpanjangan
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
  jumlah_penawaran_perpanjangan: 2
