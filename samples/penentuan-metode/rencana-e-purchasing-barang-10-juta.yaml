# E-purchasing barang Rp10.000.000: tanpa HPS.
kasus: rencana-e-purchasing-barang-10-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: e-purchasing, jenis: barang, pagu: 10000000}
