# Rencana paket barang berpagu Rp10 juta dengan metode pengadaan-langsung: sesuai.
kasus: rencana-pengadaan-langsung-barang-10-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: pengadaan-langsung, jenis: barang, pagu: 10000000}
