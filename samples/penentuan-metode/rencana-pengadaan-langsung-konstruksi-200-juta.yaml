# Batas pengadaan langsung konstruksi sampai 29 April 2025.
kasus: rencana-pengadaan-langsung-konstruksi-200-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2025-04-29
paket: {metode: pengadaan-langsung, jenis: konstruksi, pagu: 200000000}
