# Seorang peserta menyanggah hasil pemilihan (baris 14) sebelum laporan diterima PPK (baris 15).
# Baris 13 huruf b: "Jika ada sanggah maka dilanjutkan proses sanggah".
kasus: sanggah-diajukan-peserta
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
  jumlah_penawaran: 6
  ada_sanggah: true
  sanggah_diterima: false
