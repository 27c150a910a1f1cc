# Penunjukan langsung jasa konsultansi Rp100.000.000: dalam batas SPK.
kasus: tahap-konsultansi-100-juta
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 100000000}
fakta:
  anggaran_tersedia: ya
  hasil_disetujui: ya
