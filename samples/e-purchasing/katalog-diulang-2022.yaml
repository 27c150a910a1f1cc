# PPK mengulang pesanan; pada 2022 belum perlu HPS dan jaminan.
kasus: katalog-diulang-2022
sop: e-purchasing
regulasi: berlaku
tanggal: 2022-07-04
paket: {jenis: barang, metode: e-purchasing, pagu: 900000000}
fakta: {katalog_tercantum: ya, katalog_disepakati: [tidak, ya], anggaran_tersedia: ya, hasil_sesuai: ya}
