# Jasanya tidak tersedia dalam katalog.
kasus: katalog-tidak-tersedia
sop: e-purchasing
regulasi: berlaku
tanggal: 2026-10-05
paket: {jenis: konsultansi, metode: e-purchasing, pagu: 80000000}
fakta: {katalog_elektronik: tidak-tersedia}
