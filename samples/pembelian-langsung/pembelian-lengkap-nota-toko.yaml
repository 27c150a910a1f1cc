# Belanja kecil dengan nota toko: tanpa HPS, pungutan pajak, atau meterai. Semua nama dan nomor rekaan.
kasus: pembelian-lengkap-nota-toko
sop: pembelian-langsung
regulasi: berlaku
tanggal: 2026-12-01
paket:
  nama: Belanja Kertas
  jenis: barang
  metode: pengadaan-langsung
  pagu: 1700000
  perangkat_daerah: Dinas Kesehatan
  kode_rekening: 5.1.02.01.01.0025
penyedia: [{nama: Toko Contoh, pkp: true}]
fakta: {katalog_elektronik: tidak-tersedia}
isian:
  nota-pesanan:
    nomor: 027/2/NP/2026
    tanggal: 2026-12-01
    rincian: [{uraian: Kertas HVS A4 80 gram, volume: 30 rim, harga_satuan: 55500}]
  bast-pembelian: {nomor: 027/2/BAST-PEMBELIAN/2026, tanggal: 2026-12-02}
  kuitansi: {nomor: 027/2/KUITANSI/2026, tanggal: 2026-12-02, bukti_pembelian: Nota 0451 tanggal 2 Desember 2026}
  belanja: {jenis: barang biasa}
