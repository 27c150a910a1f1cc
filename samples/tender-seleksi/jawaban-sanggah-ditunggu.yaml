# Sanggah telah disampaikan (baris 14) dan belum dijawab; hasilnya menentukan apakah pemilihan dilanjutkan.
kasus: jawaban-sanggah-ditunggu
sop: tender-seleksi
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
  perubahan_dokumen: []
  jumlah_penawaran: 4
  ada_sanggah: true
