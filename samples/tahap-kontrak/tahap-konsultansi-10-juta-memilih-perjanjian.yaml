# Penunjukan langsung jasa konsultansi Rp10.000.000: SPK cukup, tetapi PPK memilih surat perjanjian.
kasus: tahap-konsultansi-10-juta-memilih-perjanjian
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 10000000, bentuk_kontrak: surat-perjanjian}
fakta:
  anggaran_tersedia: ya
  hasil_disetujui: ya
