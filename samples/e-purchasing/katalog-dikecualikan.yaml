# PPK menilai katalog tidak memenuhi kebutuhan.
kasus: katalog-dikecualikan
sop: e-purchasing
regulasi: berlaku
tanggal: 2026-10-05
paket: {jenis: barang, metode: e-purchasing, pagu: 80000000}
fakta: {katalog_elektronik: tersedia-tetapi-dikecualikan}
