# Lebih dari satu pelaku usaha memenuhi syarat: seperti satu, penetapan daftar dicatat pada baris 7 (tafsir AN-43).
kasus: dua-pelaku-usaha-memenuhi
sop: analisa-pelaku-usaha
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100007"
  nama: Jasa Konsultansi Pengawasan Rehabilitasi Jaringan Irigasi
  jenis: konsultansi
  pagu: 780000000
  hps: 765500000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  jumlah_pelaku_usaha_memenuhi: 2
