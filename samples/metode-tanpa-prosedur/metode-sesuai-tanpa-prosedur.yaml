# Jalan paket yang metodenya sesuai, bila kantor menghapus prosedur metode itu dari aturannya.
kasus: metode-sesuai-tanpa-prosedur
sop: metode-tanpa-prosedur
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: tender-cepat, jenis: barang, pagu: 500000000}
