# Penunjukan langsung konstruksi Rp400.000.000: dalam batas SPK.
kasus: tahap-konstruksi-400-juta
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konstruksi, pagu: 400000000}
fakta:
  anggaran_tersedia: ya
  hasil_disetujui: ya
