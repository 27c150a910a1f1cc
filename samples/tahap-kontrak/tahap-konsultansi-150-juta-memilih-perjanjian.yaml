# Penunjukan langsung jasa konsultansi Rp150.000.000: di atas batas SPK, jadi surat perjanjian.
kasus: tahap-konsultansi-150-juta-memilih-perjanjian
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 150000000, bentuk_kontrak: surat-perjanjian}
fakta:
  anggaran_tersedia: ya
  hasil_disetujui: ya
