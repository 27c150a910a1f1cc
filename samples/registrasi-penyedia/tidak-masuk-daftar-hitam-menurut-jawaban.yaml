# Verifikator menjawab sendiri bahwa pemohon tidak masuk daftar hitam; belum terdaftar di LPSE lain.
# Baris 8 angka 1: "Jika tidak masuk dalam daftar hitam, proses pendaftaran dilanjutkan".
kasus: tidak-masuk-daftar-hitam-menurut-jawaban
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: PT Contoh Satu
    npwp: "00.111.222.3-735.000"
fakta:
  masuk_daftar_hitam: false
  berkas_sesuai: true
  terdaftar_lpse_lain: false
