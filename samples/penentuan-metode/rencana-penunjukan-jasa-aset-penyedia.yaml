# Jasa lainnya di atas Rp200 juta yang asetnya tidak dikuasai pengguna memerlukan jaminan pelaksanaan.
kasus: rencana-penunjukan-jasa-aset-penyedia
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: penunjukan-langsung, jenis: jasa-lainnya, pagu: 200000001}
fakta: {aset_dikuasai_pengguna: tidak}
