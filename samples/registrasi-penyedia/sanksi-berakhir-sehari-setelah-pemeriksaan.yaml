# Sanksinya baru berakhir 2 April, masih berlaku pada hari pemeriksaan (baris 8 dan 9).
kasus: sanksi-berakhir-sehari-setelah-pemeriksaan
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: CV Contoh Dua
    npwp: "00.222.333.4-735.000"
daftar_hitam:
  - npwp: "00.222.333.4-735.000"
    nama: CV Contoh Dua
    mulai: 2019-04-03
    selesai: 2020-04-02
