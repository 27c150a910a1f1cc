# Tembusan hasil pemilihan sudah diterima; pejabat penandatangan kontrak belum selesai mereviunya (baris 3).
kasus: reviu-hasil-belum-dijawab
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
