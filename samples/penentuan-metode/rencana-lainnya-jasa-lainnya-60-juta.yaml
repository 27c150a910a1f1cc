# Rencana paket jasa-lainnya berpagu Rp60 juta dengan metode lainnya: tidak dicakup.
kasus: rencana-lainnya-jasa-lainnya-60-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: lainnya, jenis: jasa-lainnya, pagu: 60000000}
