# Rencana paket konsultansi berpagu Rp100 juta dengan metode penunjukan-langsung: sesuai.
kasus: rencana-penunjukan-langsung-konsultansi-100-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 100000000}
