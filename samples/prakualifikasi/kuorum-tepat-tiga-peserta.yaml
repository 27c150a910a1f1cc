# Tepat tiga peserta memasukkan dokumen isian sampai batas waktu pertama, ketiganya lulus.
# Baris 6 huruf a: "Jika peserta yang menawar 3 atau lebih maka dilanjutkan dengan evaluasi".
kasus: kuorum-tepat-tiga-peserta
sop: prakualifikasi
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
  jumlah_peserta: 3
  jumlah_lulus: 3
