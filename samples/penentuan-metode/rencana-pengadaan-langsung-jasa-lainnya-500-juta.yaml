# Pengadaan langsung jasa lainnya Rp500.000.000: metodenya tidak sesuai.
kasus: rencana-pengadaan-langsung-jasa-lainnya-500-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: pengadaan-langsung, jenis: jasa-lainnya, pagu: 500000000}
