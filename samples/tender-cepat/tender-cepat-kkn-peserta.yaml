# Tender cepat barang Rp900.000.000: gagal karena KKN peserta.
kasus: tender-cepat-kkn-peserta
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
  jumlah_penawaran: 2
  sebab_gagal_tender_cepat: kkn-peserta
