# Rencana paket barang berpagu Rp201 juta dengan metode e-purchasing: sesuai.
kasus: rencana-e-purchasing-barang-201-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: e-purchasing, jenis: barang, pagu: 201000000}
