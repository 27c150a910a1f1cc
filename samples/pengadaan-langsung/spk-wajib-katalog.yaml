# Barangnya tersedia dalam katalog, sehingga E-purchasing wajib.
kasus: spk-wajib-katalog
sop: pengadaan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: pengadaan-langsung, jenis: barang, pagu: 90000000}
fakta: {katalog_elektronik: tersedia}
