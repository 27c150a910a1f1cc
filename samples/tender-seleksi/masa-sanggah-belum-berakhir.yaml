# Pemenang telah diumumkan (baris 12); ada tidaknya sanggah baru dijawab setelah masa sanggah berakhir.
kasus: masa-sanggah-belum-berakhir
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
  jumlah_penawaran: 3
