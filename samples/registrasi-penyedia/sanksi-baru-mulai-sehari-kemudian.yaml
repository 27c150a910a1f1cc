# Sanksinya baru mulai 2 April, maka pada hari pemeriksaan belum berlaku (baris 8).
kasus: sanksi-baru-mulai-sehari-kemudian
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Tiga
    npwp: "00.333.444.5-735.000"
daftar_hitam:
  - npwp: "00.333.444.5-735.000"
    nama: PT Contoh Tiga
    mulai: 2020-04-02
    selesai: 2022-04-01
fakta:
  berkas_sesuai: true
  terdaftar_lpse_lain: false
