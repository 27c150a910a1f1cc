# E-purchasing jasa lainnya Rp100.000.000.000: penyedianya ditetapkan PPK.
kasus: katalog-jasa-lainnya-100-miliar
sop: e-purchasing
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: e-purchasing, jenis: jasa-lainnya, pagu: 100000000000}
fakta:
  katalog_elektronik: tersedia
  katalog_disepakati: ya
  aset_dikuasai_pengguna: tidak
