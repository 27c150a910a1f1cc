# Satu saja dari ketiga hal sudah memerlukan persetujuan PPK; "dan" pada baris 4 dibaca "atau" (AN-23).
kasus: adendum-rancangan-kontrak-disetujui-ppk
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
  perubahan_dokumen: [rancangan-kontrak]
  ppk_setuju_perubahan: true
  jumlah_penawaran: 3
  ada_sanggah: false
