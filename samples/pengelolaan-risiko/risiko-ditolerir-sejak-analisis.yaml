# Risiko masih dalam batas yang ditolerir, maka langsung didokumentasikan (baris 14).
# Baris 4 huruf b: "Jika tidak perlu ditangan karena masuk ke batas yang ditolelir" (tafsir AN-42).
kasus: risiko-ditolerir-sejak-analisis
sop: pengelolaan-risiko
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  risiko_perlu_ditangani: false
