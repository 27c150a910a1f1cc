# Selagi berkasnya diperbaiki pemohon dikenai sanksi, maka pada kunjungan kedua baris 8 ditolak.
kasus: masuk-daftar-hitam-pada-pemeriksaan-kedua
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: CV Contoh Enam
    npwp: "00.666.777.8-735.000"
fakta:
  masuk_daftar_hitam: [false, true]
  berkas_sesuai: false
