# Rencana paket jasa-lainnya berpagu Rp201 juta dengan metode penunjukan-langsung: sesuai.
kasus: rencana-penunjukan-langsung-jasa-lainnya-201-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: penunjukan-langsung, jenis: jasa-lainnya, pagu: 201000000}
fakta: {aset_dikuasai_pengguna: true}
