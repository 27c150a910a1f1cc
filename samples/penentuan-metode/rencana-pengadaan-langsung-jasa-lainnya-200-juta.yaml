# Rencana paket jasa-lainnya berpagu Rp200 juta dengan metode pengadaan-langsung: sesuai.
kasus: rencana-pengadaan-langsung-jasa-lainnya-200-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: pengadaan-langsung, jenis: jasa-lainnya, pagu: 200000000}
