# E-purchasing konstruksi Rp200.000.000: tetap surat pesanan, apa pun pilihan PPK.
kasus: tahap-pesanan-konstruksi-200-juta-memilih-perjanjian
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: e-purchasing, jenis: konstruksi, pagu: 200000000, bentuk_kontrak: surat-perjanjian}
fakta:
  anggaran_tersedia: ya
