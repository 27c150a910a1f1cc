# Dokumen lengkap pada reviu pertama dan Pokja menetapkan prakualifikasi.
# Baris 4 huruf a: "Jika lengkap dilanjutkan dengan penetapan metode pemilihan."; baris 6 angka 2.
kasus: dokumen-lengkap-prakualifikasi
sop: persiapan-pemilihan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100002"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  pagu: 1250000000
  hps: 1198000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  dokumen_lengkap: true
  metode_kualifikasi: prakualifikasi
