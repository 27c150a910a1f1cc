# Pengadaan langsung konstruksi Rp90.000.000: kebutuhan strategis wajib melalui e-purchasing.
kasus: spk-strategis-2022
sop: pengadaan-langsung
regulasi: berlaku
tanggal: 2022-07-04
paket: {metode: pengadaan-langsung, jenis: konstruksi, pagu: 90000000}
fakta:
  kebutuhan_strategis: ya
