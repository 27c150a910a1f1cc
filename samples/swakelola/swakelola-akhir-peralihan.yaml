# Swakelola konstruksi Rp500.000.000: hari terakhir masa peralihan pembelian bahan.
kasus: swakelola-akhir-peralihan
sop: swakelola
regulasi: berlaku
tanggal: 2026-04-29
paket: {metode: swakelola, jenis: konstruksi, pagu: 500000000}
fakta:
  tipe_swakelola: iv
