# Rencana paket konstruksi berpagu Rp200 juta dengan metode penunjukan-langsung: sesuai.
kasus: rencana-penunjukan-langsung-konstruksi-200-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: penunjukan-langsung, jenis: konstruksi, pagu: 200000000}
