# E-purchasing barang Rp100.000.000.001: penyedianya ditetapkan PA.
kasus: katalog-barang-di-atas-100-miliar
sop: e-purchasing
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: e-purchasing, jenis: barang, pagu: 100000000001}
fakta:
  katalog_elektronik: tersedia
  katalog_disepakati: ya
