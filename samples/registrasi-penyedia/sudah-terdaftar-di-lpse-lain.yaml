# Pemohon sudah punya akun di LPSE lain dan dapat langsung memakainya (baris 12, lalu 14).
# Baris 11: "... apakah sudah terdaftar di LPSE lain."
kasus: sudah-terdaftar-di-lpse-lain
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Tujuh
    npwp: "00.777.888.9-735.000"
daftar_hitam: []
fakta:
  berkas_sesuai: true
  terdaftar_lpse_lain: true
