# Spesifikasinya belum rinci dan mereknya tidak boleh disebut.
kasus: tender-cepat-belum-rinci
sop: tender-cepat
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: tender-cepat, nama: Paket Contoh, jenis: barang, pagu: 900000000}
fakta:
  katalog_elektronik: tidak-tersedia
  pelaku_usaha_terkualifikasi: ya
  spesifikasi_rinci: tidak
  merek_boleh_disebut: tidak
