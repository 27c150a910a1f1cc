# Rencana paket konsultansi berpagu Rp101 juta dengan metode seleksi: sesuai.
kasus: rencana-seleksi-konsultansi-101-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: seleksi, jenis: konsultansi, pagu: 101000000}
