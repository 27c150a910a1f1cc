# Konstruksi Rp400 juta yang ditenderkan cukup dengan SPK, tetapi tetap dengan jaminan pelaksanaan.
kasus: rencana-tender-konstruksi-400-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: tender, jenis: konstruksi, pagu: 400000000}
