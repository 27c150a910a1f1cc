# Dua kali dokumen dikembalikan kepada PPK sebelum lengkap; jawabannya satu untuk setiap reviu.
# Baris 4 huruf b: "Jika tidak lengkap disampaikan kepada PPK untuk diperbaiki"; baris 5 kembali ke baris 4.
kasus: dokumen-diperbaiki-dua-kali
sop: persiapan-pemilihan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100006"
  nama: Peningkatan Ruas Jalan Kabupaten
  jenis: konstruksi
  pagu: 24750000000
  hps: 24500000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  dokumen_lengkap: [false, false, true]
  metode_kualifikasi: pascakualifikasi
