# Pokja telah ditetapkan (baris 3), reviu dokumen persiapan pada baris 4 belum berhasil apa-apa.
kasus: kelengkapan-dokumen-belum-direviu
sop: persiapan-pemilihan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100001"
  nama: Pembangunan Gedung Rawat Inap RSUD
  jenis: konstruksi
  pagu: 18500000000
  hps: 18250000000
  perangkat_daerah: Dinas Kesehatan
