# Penunjukan langsung konstruksi Rp90.000.000: kebutuhan strategis wajib melalui e-purchasing.
kasus: penunjukan-strategis-2022
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2022-07-04
paket: {metode: penunjukan-langsung, jenis: konstruksi, pagu: 90000000}
fakta:
  kebutuhan_strategis: ya
