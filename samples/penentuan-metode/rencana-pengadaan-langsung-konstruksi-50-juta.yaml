# Pengadaan langsung konstruksi Rp50.000.000: tetap memakai SPK, bukan kuitansi.
kasus: rencana-pengadaan-langsung-konstruksi-50-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: pengadaan-langsung, jenis: konstruksi, pagu: 50000000}
