# Barangnya tersedia dalam katalog.
kasus: tender-cepat-wajib-katalog
sop: tender-cepat
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: tender-cepat, nama: Paket Contoh, jenis: barang, pagu: 900000000}
fakta: {katalog_elektronik: tersedia}
