# Rencana paket konsultansi berpagu Rp101 juta dengan metode pengadaan-langsung: tidak sesuai.
kasus: rencana-pengadaan-langsung-konsultansi-101-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: pengadaan-langsung, jenis: konsultansi, pagu: 101000000}
