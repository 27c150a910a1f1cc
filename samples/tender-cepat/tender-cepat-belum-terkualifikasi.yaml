# Dikecualikan dari katalog, tetapi pelaku usahanya belum terkualifikasi.
kasus: tender-cepat-belum-terkualifikasi
sop: tender-cepat
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: tender-cepat, nama: Paket Contoh, jenis: barang, pagu: 900000000}
fakta:
  katalog_elektronik: tersedia-tetapi-dikecualikan
  pelaku_usaha_terkualifikasi: tidak
  spesifikasi_rinci: ya
