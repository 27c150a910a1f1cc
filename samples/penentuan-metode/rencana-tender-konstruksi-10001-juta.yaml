# Rencana paket konstruksi berpagu Rp10.001 juta dengan metode tender: sesuai.
kasus: rencana-tender-konstruksi-10001-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: tender, jenis: konstruksi, pagu: 10001000000}
