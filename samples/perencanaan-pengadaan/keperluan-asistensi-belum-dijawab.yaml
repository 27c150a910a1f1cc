# PPK belum memutuskan perlu tidaknya asistensi, maka kasus menunggu di baris 3.
kasus: keperluan-asistensi-belum-dijawab
sop: perencanaan-pengadaan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100006"
  nama: Peningkatan Ruas Jalan Kabupaten
  jenis: konstruksi
  pagu: 24750000000
  hps: 24500000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
