# Dua kali ditolak, baru pada reviu ketiga spesifikasi dan RAB disetujui (baris 3 dan 4, tafsir AN-44).
kasus: spek-ditolak-dua-kali
sop: persiapan-pengadaan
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
  spek_rab_disetujui: [false, false, true]
  perlu_pendampingan: true
