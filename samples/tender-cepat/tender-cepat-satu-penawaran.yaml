# Satu penawaran setelah perpanjangan: gagal.
kasus: tender-cepat-satu-penawaran
sop: tender-cepat
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: tender-cepat, nama: Paket Contoh, jenis: barang, pagu: 900000000}
fakta:
  katalog_elektronik: tidak-tersedia
  pelaku_usaha_terkualifikasi: ya
  spesifikasi_rinci: ya
  spek_rab_disetujui: ya
  perlu_pendampingan: tidak
  jumlah_penawaran: 1
  penawaran_diperpanjang: ya
  jumlah_penawaran_perpanjangan: 1
