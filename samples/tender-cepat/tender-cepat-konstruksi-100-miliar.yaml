# Tender cepat konstruksi Rp100.000.000.000: tepat pada ambang, pemenangnya masih ditetapkan Pokja.
kasus: tender-cepat-konstruksi-100-miliar
sop: tender-cepat
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: tender-cepat, jenis: konstruksi, pagu: 100000000000}
fakta:
  katalog_elektronik: tidak-tersedia
  pelaku_usaha_terkualifikasi: ya
  spesifikasi_rinci: ya
  spek_rab_disetujui: ya
  perlu_pendampingan: tidak
  jumlah_penawaran: 2
  sebab_gagal_tender_cepat: tidak-ada
