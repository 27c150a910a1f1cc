# Satu rupiah di atas ambang, PA menetapkan Penyedia.
kasus: katalog-ditetapkan-pa
sop: e-purchasing
regulasi: berlaku
tanggal: 2026-10-05
paket: {jenis: konstruksi, metode: e-purchasing, pagu: 100000000001}
fakta: {katalog_elektronik: tersedia, katalog_disepakati: [tidak, ya]}
