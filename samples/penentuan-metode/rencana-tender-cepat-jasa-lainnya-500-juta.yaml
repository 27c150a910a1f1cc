# Rencana paket jasa-lainnya berpagu Rp500 juta dengan metode tender-cepat: sesuai.
kasus: rencana-tender-cepat-jasa-lainnya-500-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: tender-cepat, jenis: jasa-lainnya, pagu: 500000000}
fakta: {aset_dikuasai_pengguna: false}
