# Tender cepat barang Rp900.000.000: tidak ada penawaran, juga setelah perpanjangan.
kasus: tender-cepat-tanpa-penawaran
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
  jumlah_penawaran_perpanjangan: 0
