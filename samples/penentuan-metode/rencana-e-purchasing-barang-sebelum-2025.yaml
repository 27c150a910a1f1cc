# Sampai 29 April 2025 e-purchasing tidak memerlukan HPS dan jaminan pelaksanaan.
kasus: rencana-e-purchasing-barang-sebelum-2025
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-04-29
paket: {metode: e-purchasing, jenis: barang, pagu: 900000000}
