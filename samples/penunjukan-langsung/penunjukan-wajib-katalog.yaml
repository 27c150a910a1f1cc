# Barangnya tersedia dalam katalog, sehingga E-purchasing wajib.
kasus: penunjukan-wajib-katalog
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: barang, pagu: 90000000}
fakta: {katalog_elektronik: tersedia}
