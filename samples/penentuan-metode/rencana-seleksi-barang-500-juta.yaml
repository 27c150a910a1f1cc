# Rencana paket barang berpagu Rp500 juta dengan metode seleksi: tidak sesuai.
kasus: rencana-seleksi-barang-500-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: seleksi, jenis: barang, pagu: 500000000}
