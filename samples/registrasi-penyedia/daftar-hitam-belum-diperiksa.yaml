# Tanpa daftar hitam dan tanpa jawaban, baris 8 menunggu.
kasus: daftar-hitam-belum-diperiksa
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Tujuh
    npwp: "00.777.888.9-735.000"
fakta:
  berkas_sesuai: true
  terdaftar_lpse_lain: true
