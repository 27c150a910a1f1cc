# Penunjukan langsung konstruksi Rp11.000.000.000: di atas batas SPK, jadi surat perjanjian.
kasus: tahap-konstruksi-11-miliar-memilih-perjanjian
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konstruksi, pagu: 11000000000, bentuk_kontrak: surat-perjanjian}
fakta:
  anggaran_tersedia: ya
  hasil_disetujui: ya
