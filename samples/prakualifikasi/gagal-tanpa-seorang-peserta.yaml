# Tidak seorang pun mendaftar, juga setelah perpanjangan: nol adalah jawaban, bukan jawaban yang kosong.
kasus: gagal-tanpa-seorang-peserta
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
  jumlah_peserta: 0
  jumlah_peserta_perpanjangan: 0
