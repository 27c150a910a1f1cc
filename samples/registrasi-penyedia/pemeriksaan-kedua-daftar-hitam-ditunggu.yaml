# Berkas diperbaiki, tetapi jawaban daftar hitam hanya satu: pada kunjungan kedua baris 8 kasus menunggu.
kasus: pemeriksaan-kedua-daftar-hitam-ditunggu
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: CV Contoh Enam
    npwp: "00.666.777.8-735.000"
fakta:
  masuk_daftar_hitam: false
  berkas_sesuai: [false, true]
