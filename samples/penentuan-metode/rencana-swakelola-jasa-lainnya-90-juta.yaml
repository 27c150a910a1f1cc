# Rencana paket jasa-lainnya berpagu Rp90 juta dengan metode swakelola: sesuai.
kasus: rencana-swakelola-jasa-lainnya-90-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: swakelola, jenis: jasa-lainnya, pagu: 90000000}
fakta: {tipe_swakelola: iii}
