# Tanpa daftar, baris 8 memerlukan jawaban pada setiap kunjungan: dua kali berkas diperiksa, dua jawaban.
kasus: berkas-diperbaiki-jawaban-per-kunjungan
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Satu
    npwp: "00.111.222.3-735.000"
fakta:
  masuk_daftar_hitam: [false, false]
  berkas_sesuai: [false, true]
  terdaftar_lpse_lain: false
