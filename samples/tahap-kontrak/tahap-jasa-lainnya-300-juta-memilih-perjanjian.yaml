# Penunjukan langsung jasa lainnya Rp300.000.000: di atas batas SPK, jadi surat perjanjian.
kasus: tahap-jasa-lainnya-300-juta-memilih-perjanjian
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: jasa-lainnya, pagu: 300000000, bentuk_kontrak: surat-perjanjian}
fakta:
  anggaran_tersedia: ya
  hasil_disetujui: ya
  aset_dikuasai_pengguna: tidak
