# Jasa lainnya yang asetnya sudah dikuasai pengguna tidak memerlukan jaminan pelaksanaan.
kasus: rencana-tender-jasa-aset-dikuasai
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: tender, jenis: jasa-lainnya, pagu: 200000001}
fakta: {aset_dikuasai_pengguna: ya}
