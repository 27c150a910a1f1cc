# Entri pertama sudah lewat, entri kedua berlaku; NPWP dicocokkan menurut angkanya saja (baris 8).
kasus: npwp-tanpa-tanda-baca-dan-dua-entri
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Lima
    npwp: "00.555.666.7-735.000"
  - nama: PT Contoh Satu
    npwp: "00.111.222.3-735.000"
daftar_hitam:
  - npwp: "005556667735000"
    nama: PT Contoh Lima
    mulai: 2017-01-01
    selesai: 2018-12-31
  - npwp: "005556667735000"
    nama: PT Contoh Lima
    mulai: 2019-07-01
    selesai: 2021-06-30
