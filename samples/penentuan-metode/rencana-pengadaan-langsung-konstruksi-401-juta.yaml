# Rencana paket konstruksi berpagu Rp401 juta dengan metode pengadaan-langsung: tidak sesuai.
kasus: rencana-pengadaan-langsung-konstruksi-401-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: pengadaan-langsung, jenis: konstruksi, pagu: 401000000}
