# Penawaran cukup setelah perpanjangan, tetapi tidak ada yang menghadiri verifikasi.
kasus: tender-cepat-tidak-dihadiri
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
  jumlah_penawaran: 0
  penawaran_diperpanjang: ya
  jumlah_penawaran_perpanjangan: 2
  sebab_gagal_tender_cepat: tidak-ada-yang-hadir
