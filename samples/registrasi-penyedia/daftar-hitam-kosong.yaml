# Daftar hitam diperiksa dan ternyata kosong; ini berbeda dari daftar yang tidak diberikan (baris 8).
kasus: daftar-hitam-kosong
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Satu
    npwp: "00.111.222.3-735.000"
daftar_hitam: []
fakta:
  berkas_sesuai: true
  terdaftar_lpse_lain: false
