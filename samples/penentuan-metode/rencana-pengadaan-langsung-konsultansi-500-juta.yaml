# Pengadaan langsung jasa konsultansi Rp500.000.000: metodenya tidak sesuai.
kasus: rencana-pengadaan-langsung-konsultansi-500-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: pengadaan-langsung, jenis: konsultansi, pagu: 500000000}
