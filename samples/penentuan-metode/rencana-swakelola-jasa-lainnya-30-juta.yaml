# Rencana paket jasa-lainnya berpagu Rp30 juta dengan metode swakelola: sesuai.
kasus: rencana-swakelola-jasa-lainnya-30-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: swakelola, jenis: jasa-lainnya, pagu: 30000000}
fakta: {tipe_swakelola: i}
