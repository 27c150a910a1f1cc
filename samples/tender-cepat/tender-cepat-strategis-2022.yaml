# Tender cepat barang Rp90.000.000: kebutuhan strategis wajib melalui e-purchasing.
kasus: tender-cepat-strategis-2022
sop: tender-cepat
regulasi: berlaku
tanggal: 2022-07-04
paket: {metode: tender-cepat, jenis: barang, pagu: 90000000}
fakta:
  kebutuhan_strategis: ya
