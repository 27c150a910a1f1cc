# Mini kompetisi yang ditugaskan kepada Pokja Pemilihan.
kasus: katalog-oleh-pokja
sop: e-purchasing
regulasi: berlaku
tanggal: 2026-10-05
paket: {jenis: barang, metode: e-purchasing, pagu: 900000000}
fakta: {katalog_elektronik: tersedia, katalog_disepakati: ya}
isian:
  surat-pesanan: {pelaksana: pokja, cara_pembelian: mini kompetisi}
  belanja: {jenis: barang biasa}
