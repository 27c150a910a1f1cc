# Seleksi jasa konsultansi Rp10.000.000: metodenya tidak sesuai.
kasus: rencana-seleksi-konsultansi-10-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: seleksi, jenis: konsultansi, pagu: 10000000}
