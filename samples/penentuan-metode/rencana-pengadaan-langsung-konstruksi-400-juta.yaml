# Rencana paket konstruksi berpagu Rp400 juta dengan metode pengadaan-langsung: sesuai.
kasus: rencana-pengadaan-langsung-konstruksi-400-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: pengadaan-langsung, jenis: konstruksi, pagu: 400000000}
