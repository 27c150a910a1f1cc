# Berkas tidak sesuai, dipersiapkan ulang dari baris 7 (tafsir AN-42, AN-44); daftar hitam melayani kedua
# pemeriksaan pada baris 8.
kasus: berkas-diperbaiki-daftar-hitam-tetap-berlaku
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Satu
    npwp: "00.111.222.3-735.000"
daftar_hitam:
  - npwp: "00.222.333.4-735.000"
    nama: CV Contoh Dua
    mulai: 2020-01-01
    selesai: 2021-12-31
fakta:
  berkas_sesuai: [false, true]
  terdaftar_lpse_lain: false
