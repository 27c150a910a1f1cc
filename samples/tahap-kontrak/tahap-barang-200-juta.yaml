# Penunjukan langsung barang Rp200.000.000: dalam batas SPK.
kasus: tahap-barang-200-juta
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: barang, pagu: 200000000}
fakta:
  anggaran_tersedia: ya
  hasil_disetujui: ya
