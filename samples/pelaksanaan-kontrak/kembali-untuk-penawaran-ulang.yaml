# PA/KPA menolak hasil pemilihan dan memerintahkan penawaran ulang (baris 5 huruf c).
kasus: kembali-untuk-penawaran-ulang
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
  sepakat: false
  keputusan_pa: penawaran-ulang
