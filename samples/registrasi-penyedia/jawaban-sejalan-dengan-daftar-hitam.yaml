# Jawaban dan daftar hitam sama bunyinya, maka keduanya boleh diberikan; yang bertentangan ditolak (baris 8).
kasus: jawaban-sejalan-dengan-daftar-hitam
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: CV Contoh Dua
    npwp: "00.222.333.4-735.000"
daftar_hitam:
  - npwp: "00.222.333.4-735.000"
    nama: CV Contoh Dua
    mulai: 2020-01-01
    selesai: 2021-12-31
fakta:
  masuk_daftar_hitam: true
