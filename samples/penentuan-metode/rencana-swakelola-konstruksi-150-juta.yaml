# Rencana paket konstruksi berpagu Rp150 juta dengan metode swakelola: sesuai.
kasus: rencana-swakelola-konstruksi-150-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: swakelola, jenis: konstruksi, pagu: 150000000}
fakta: {tipe_swakelola: iv}
