# Penunjukan langsung jasa konsultansi Rp150.000.000: di atas batas SPK, jadi surat perjanjian.
kasus: tahap-konsultansi-150-juta
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 150000000}
fakta:
  anggaran_tersedia: ya
  hasil_disetujui: ya
