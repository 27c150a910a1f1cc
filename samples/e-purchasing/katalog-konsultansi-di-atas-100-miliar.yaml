# E-purchasing jasa konsultansi Rp100.000.000.001: penyedianya ditetapkan PPK.
kasus: katalog-konsultansi-di-atas-100-miliar
sop: e-purchasing
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: e-purchasing, jenis: konsultansi, pagu: 100000000001}
fakta:
  katalog_elektronik: tersedia
  katalog_disepakati: ya
