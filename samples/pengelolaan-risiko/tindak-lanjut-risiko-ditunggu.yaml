# Konsolidasi laporan selesai (baris 10); tindak lanjutnya pada baris 11 belum diputuskan.
kasus: tindak-lanjut-risiko-ditunggu
sop: pengelolaan-risiko
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  risiko_perlu_ditangani: true
