# Tender cepat jasa konsultansi Rp10.000.000: metodenya tidak sesuai.
kasus: rencana-tender-cepat-konsultansi-10-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: tender-cepat, jenis: konsultansi, pagu: 10000000}
