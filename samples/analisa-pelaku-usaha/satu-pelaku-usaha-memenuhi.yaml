# Satu pelaku usaha yang memenuhi syarat sudah cukup; penetapan daftar dicatat pada baris 7 (tafsir AN-43).
# Baris 5 huruf c: "Jika terdapat pelaku usaha yang sesuai dengan syarat-syarat kualifikasi penyedia ..."
kasus: satu-pelaku-usaha-memenuhi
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
  jumlah_pelaku_usaha_memenuhi: 1
