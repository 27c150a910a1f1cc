# Daftar hitam ada, tetapi pemohon belum menyebut NPWP; tanpanya baris 8 tidak dapat disimpulkan.
kasus: pemohon-tanpa-npwp-menunggu
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Delapan
daftar_hitam:
  - npwp: "00.222.333.4-735.000"
    nama: CV Contoh Dua
    mulai: 2020-01-01
    selesai: 2021-12-31
