# Penunjukan langsung jasa lainnya Rp200.000.000: SPK cukup, tetapi PPK memilih surat perjanjian.
kasus: tahap-jasa-lainnya-200-juta-memilih-perjanjian
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: jasa-lainnya, pagu: 200000000, bentuk_kontrak: surat-perjanjian}
fakta:
  anggaran_tersedia: ya
  hasil_disetujui: ya
