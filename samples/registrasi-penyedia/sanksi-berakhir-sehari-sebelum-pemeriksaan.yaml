# Sanksinya berakhir 31 Maret, sehari sebelum pemeriksaan (1 April), maka tidak lagi berlaku (baris 8).
kasus: sanksi-berakhir-sehari-sebelum-pemeriksaan
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: CV Contoh Dua
    npwp: "00.222.333.4-735.000"
daftar_hitam:
  - npwp: "00.222.333.4-735.000"
    nama: CV Contoh Dua
    mulai: 2019-04-01
    selesai: 2020-03-31
fakta:
  berkas_sesuai: true
  terdaftar_lpse_lain: false
