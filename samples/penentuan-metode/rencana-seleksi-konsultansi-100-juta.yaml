# Rencana paket konsultansi berpagu Rp100 juta dengan metode seleksi: tidak sesuai.
kasus: rencana-seleksi-konsultansi-100-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: seleksi, jenis: konsultansi, pagu: 100000000}
