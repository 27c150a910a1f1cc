# Rencana paket konsultansi berpagu Rp101 juta dengan metode penunjukan-langsung: sesuai.
kasus: rencana-penunjukan-langsung-konsultansi-101-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 101000000}
