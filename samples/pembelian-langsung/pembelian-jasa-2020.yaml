# Tepat pada batas kuitansi.
kasus: pembelian-jasa-2020
sop: pembelian-langsung
regulasi: berlaku
tanggal: 2020-06-02
paket: {jenis: jasa-lainnya, metode: pengadaan-langsung, pagu: 50000000}
fakta: {kebutuhan_strategis: tidak}
