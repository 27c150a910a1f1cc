# Rencana paket barang berpagu Rp50 juta dengan metode pengadaan-langsung: sesuai.
kasus: rencana-pengadaan-langsung-barang-50-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: pengadaan-langsung, jenis: barang, pagu: 50000000}
