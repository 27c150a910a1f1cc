# Barangnya tidak tercantum dalam katalog.
kasus: katalog-tidak-tercantum-2020
sop: e-purchasing
regulasi: berlaku
tanggal: 2020-06-02
paket: {jenis: barang, metode: e-purchasing, pagu: 5000000}
fakta: {katalog_tercantum: tidak}
