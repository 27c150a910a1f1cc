# Kebutuhan strategis wajib dibeli melalui E-purchasing.
kasus: pembelian-strategis-2022
sop: pembelian-langsung
regulasi: berlaku
tanggal: 2022-07-04
paket: {jenis: barang, metode: pengadaan-langsung, pagu: 5000000}
fakta: {kebutuhan_strategis: ya}
