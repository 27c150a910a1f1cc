# Tidak ada calon yang lulus verifikasi.
kasus: tender-cepat-semua-gugur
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
  jumlah_penawaran: 2
  sebab_gagal_tender_cepat: tidak-ada-yang-lulus
