# Nama yang sama dengan NPWP lain bukan pemohon; pencocokan memakai NPWP, bukan nama (baris 8).
kasus: sanksi-milik-npwp-lain
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Empat
    npwp: "00.444.555.6-735.000"
daftar_hitam:
  - npwp: "00.444.999.9-731.000"
    nama: PT Contoh Empat
    mulai: 2020-01-01
    selesai: 2021-12-31
fakta:
  berkas_sesuai: true
  terdaftar_lpse_lain: false
