# Hasil pengadaan langsung ditolak, dan pemilihannya diulang.
kasus: tahap-hasil-ditolak
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: pengadaan-langsung, jenis: barang, pagu: 150000000}
fakta: {hasil_disetujui: tidak, hasil_akhirnya_diterima: tidak}
