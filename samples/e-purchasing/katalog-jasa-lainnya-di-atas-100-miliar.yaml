# E-purchasing jasa lainnya Rp100.000.000.001: penyedianya ditetapkan PA.
kasus: katalog-jasa-lainnya-di-atas-100-miliar
sop: e-purchasing
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: e-purchasing, jenis: jasa-lainnya, pagu: 100000000001}
fakta:
  katalog_elektronik: tersedia
  katalog_disepakati: ya
  aset_dikuasai_pengguna: tidak
