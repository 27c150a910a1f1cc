# Penunjukan langsung konstruksi Rp200.000.000: dalam batas SPK.
kasus: tahap-konstruksi-200-juta
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konstruksi, pagu: 200000000}
fakta:
  anggaran_tersedia: ya
  hasil_disetujui: ya
