# Hari pertama sanksi termasuk masa sanksi: mulai 1 April, diperiksa 1 April, ditolak (baris 8 dan 9).
kasus: sanksi-mulai-pada-hari-pemeriksaan
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Tiga
    npwp: "00.333.444.5-735.000"
daftar_hitam:
  - npwp: "00.333.444.5-735.000"
    nama: PT Contoh Tiga
    mulai: 2020-04-01
    selesai: 2022-03-31
