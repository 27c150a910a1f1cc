# Rencana paket barang berpagu Rp201 juta dengan metode pengadaan-langsung: tidak sesuai.
kasus: rencana-pengadaan-langsung-barang-201-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: pengadaan-langsung, jenis: barang, pagu: 201000000}
