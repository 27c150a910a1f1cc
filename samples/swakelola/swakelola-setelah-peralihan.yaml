# Swakelola jasa konsultansi Rp10.000.000: hari pertama setelah masa peralihan pembelian bahan.
kasus: swakelola-setelah-peralihan
sop: swakelola
regulasi: berlaku
tanggal: 2026-04-30
paket: {metode: swakelola, jenis: konsultansi, pagu: 10000000}
fakta:
  tipe_swakelola: iii
