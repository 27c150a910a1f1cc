# Penunjukan langsung jasa lainnya Rp10.000.000: dalam batas SPK.
kasus: tahap-jasa-lainnya-10-juta
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: jasa-lainnya, pagu: 10000000}
fakta:
  anggaran_tersedia: ya
  hasil_disetujui: ya
