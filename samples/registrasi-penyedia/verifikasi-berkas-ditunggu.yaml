# Pemohon tidak masuk daftar hitam; verifikasi berkasnya menurut ceklis pada baris 10 belum selesai.
kasus: verifikasi-berkas-ditunggu
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Satu
    npwp: "00.111.222.3-735.000"
daftar_hitam: []
