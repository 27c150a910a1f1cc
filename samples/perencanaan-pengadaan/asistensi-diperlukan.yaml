# PPK meminta asistensi UKPBJ sebelum menyusun perencanaan.
# Baris 3 huruf a: "Jika diperlukan, memyampaikan permintaan asistensi penyusunan perencanaan pengadaan kepada
# UKPBJ".
kasus: asistensi-diperlukan
sop: perencanaan-pengadaan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100001"
  nama: Pembangunan Gedung Rawat Inap RSUD
  jenis: konstruksi
  pagu: 18500000000
  hps: 18250000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perlu_asistensi: true
