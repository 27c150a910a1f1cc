# Pekerjaan belum sesuai dan sedang diperbaiki; pemeriksaan keduanya pada baris 12 belum ada.
kasus: pekerjaan-diperbaiki-pemeriksaan-ulang-ditunggu
sop: pelaksanaan-kontrak
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100006"
  nama: Peningkatan Ruas Jalan Kabupaten
  jenis: konstruksi
  pagu: 24750000000
  hps: 24500000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  hasil_disetujui: true
  anggaran_tersedia: true
  hasil_sesuai: [false]
