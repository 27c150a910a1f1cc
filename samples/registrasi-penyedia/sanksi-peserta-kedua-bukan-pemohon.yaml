# Pemohon adalah penyedia yang pertama; sanksi atas yang kedua tidak menghalanginya (baris 8).
kasus: sanksi-peserta-kedua-bukan-pemohon
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Satu
    npwp: "00.111.222.3-735.000"
  - nama: CV Contoh Dua
    npwp: "00.222.333.4-735.000"
daftar_hitam:
  - npwp: "00.222.333.4-735.000"
    nama: CV Contoh Dua
    mulai: 2019-06-01
    selesai: 2021-05-31
fakta:
  berkas_sesuai: true
  terdaftar_lpse_lain: false
