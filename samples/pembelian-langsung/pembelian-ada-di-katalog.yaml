# Yang tersedia dalam katalog wajib dibeli di sana, sekecil apa pun.
kasus: pembelian-ada-di-katalog
sop: pembelian-langsung
regulasi: berlaku
tanggal: 2025-04-30
paket: {jenis: barang, metode: pengadaan-langsung, pagu: 500000}
fakta: {katalog_elektronik: tersedia}
