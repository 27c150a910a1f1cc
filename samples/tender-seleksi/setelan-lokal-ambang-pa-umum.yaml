# Ambang umum disetel Rp20.000.000.000, maka paket jalan Rp24.750.000.000 ditetapkan PA/KPA (baris 11).
kasus: setelan-lokal-ambang-pa-umum
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
parameter: {ambang_pa_umum: 20000000000}
paket:
  kode_rup: "25100006"
  nama: Peningkatan Ruas Jalan Kabupaten
  jenis: konstruksi
  pagu: 24750000000
  hps: 24500000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
