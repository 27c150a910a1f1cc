# Rencana paket konsultansi berpagu Rp300 juta dengan metode swakelola: sesuai.
kasus: rencana-swakelola-konsultansi-300-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: swakelola, jenis: konsultansi, pagu: 300000000}
fakta: {tipe_swakelola: ii}
