# Dua kali administrasi serah terima diperbaiki, dan setiap kali diperiksa ulang pada baris 16 (tafsir AN-39).
kasus: administrasi-diperbaiki-dua-kali
sop: pelaksanaan-kontrak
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
  hasil_disetujui: true
  anggaran_tersedia: true
  hasil_sesuai: true
  administrasi_sesuai: [false, false, true]
