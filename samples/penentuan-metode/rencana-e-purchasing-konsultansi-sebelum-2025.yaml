# Sampai 29 April 2025 e-purchasing bukan metode untuk jasa konsultansi.
kasus: rencana-e-purchasing-konsultansi-sebelum-2025
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-04-29
paket: {metode: e-purchasing, jenis: konsultansi, pagu: 900000000}
