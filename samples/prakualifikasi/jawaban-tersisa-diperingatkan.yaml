# Baris 6 dikunjungi sekali dan baris 7 tidak sama sekali: dua jawaban tersisa, keduanya diperingatkan.
kasus: jawaban-tersisa-diperingatkan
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
  jumlah_peserta: [3, 5]
  jumlah_peserta_perpanjangan: 4
  jumlah_lulus: 3
