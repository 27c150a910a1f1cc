# Rencana paket konsultansi berpagu Rp500 juta dengan metode tender: tidak sesuai.
kasus: rencana-tender-konsultansi-500-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: tender, jenis: konsultansi, pagu: 500000000}
