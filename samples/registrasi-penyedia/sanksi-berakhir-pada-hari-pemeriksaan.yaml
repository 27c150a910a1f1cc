# Hari terakhir sanksi termasuk masa sanksi: berakhir 1 April, diperiksa 1 April, ditolak (baris 8 dan 9).
kasus: sanksi-berakhir-pada-hari-pemeriksaan
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: CV Contoh Dua
    npwp: "00.222.333.4-735.000"
daftar_hitam:
  - npwp: "00.222.333.4-735.000"
    nama: CV Contoh Dua
    mulai: 2019-04-02
    selesai: 2020-04-01
