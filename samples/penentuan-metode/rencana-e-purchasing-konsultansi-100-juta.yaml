# Rencana paket konsultansi berpagu Rp100 juta dengan metode e-purchasing: sesuai.
kasus: rencana-e-purchasing-konsultansi-100-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: e-purchasing, jenis: konsultansi, pagu: 100000000}
