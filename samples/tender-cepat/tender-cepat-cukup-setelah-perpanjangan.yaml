# Tender cepat barang Rp900.000.000: tiga penawaran baru masuk setelah perpanjangan.
kasus: tender-cepat-cukup-setelah-perpanjangan
sop: tender-cepat
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: tender-cepat, jenis: barang, pagu: 900000000}
fakta:
  katalog_elektronik: tidak-tersedia
  pelaku_usaha_terkualifikasi: ya
  spesifikasi_rinci: ya
  spek_rab_disetujui: ya
  perlu_pendampingan: tidak
  jumlah_penawaran: 0
  penawaran_diperpanjang: ya
  jumlah_penawaran_perpanjangan: 3
