# Sebelum Perpres 12/2021 satu penawaran cukup.
kasus: tender-cepat-satu-penawaran-2020
sop: tender-cepat
regulasi: berlaku
tanggal: 2020-07-06
paket: {metode: tender-cepat, nama: Paket Contoh, jenis: barang, pagu: 900000000}
fakta:
  kebutuhan_strategis: tidak
  pelaku_usaha_terkualifikasi: ya
  spesifikasi_rinci: ya
  spek_rab_disetujui: ya
  perlu_pendampingan: tidak
  jumlah_penawaran: 1
