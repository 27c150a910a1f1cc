# Rencana paket konsultansi berpagu Rp100 juta dengan metode pengadaan-langsung: sesuai.
kasus: rencana-pengadaan-langsung-konsultansi-100-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: pengadaan-langsung, jenis: konsultansi, pagu: 100000000}
