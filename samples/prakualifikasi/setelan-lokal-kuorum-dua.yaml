# Kasus menyetel kedua kuorum menjadi dua, maka dua peserta dan dua yang lulus sudah cukup.
# Hasilnya ditandai setelan-lokal, bukan tersurat (baris 6 dan 9 menulis tiga).
kasus: setelan-lokal-kuorum-dua
sop: prakualifikasi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
parameter:
  kuorum_peserta: 2
  kuorum_lulus: 2
paket:
  kode_rup: "25100002"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  pagu: 1250000000
  hps: 1198000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  jumlah_peserta: 2
  jumlah_lulus: 2
