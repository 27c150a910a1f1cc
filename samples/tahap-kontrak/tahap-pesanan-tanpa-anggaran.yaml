# Penyedia sudah terpilih dengan e-purchasing, tetapi anggarannya tidak tersedia.
kasus: tahap-pesanan-tanpa-anggaran
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: e-purchasing, jenis: barang, pagu: 150000000}
fakta: {anggaran_tersedia: false}
