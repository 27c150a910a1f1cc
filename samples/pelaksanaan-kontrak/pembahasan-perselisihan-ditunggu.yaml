# Hasil pemilihan ditolak; pembahasan dengan Pokja pada baris 4 belum berakhir.
kasus: pembahasan-perselisihan-ditunggu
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
  hasil_disetujui: false
