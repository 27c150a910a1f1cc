# Berkas sesuai; pendaftarannya di LPSE lain pada baris 11 belum diperiksa.
kasus: pendaftaran-lpse-lain-belum-diperiksa
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Satu
    npwp: "00.111.222.3-735.000"
daftar_hitam: []
fakta:
  berkas_sesuai: true
