# Analisis selesai (baris 3); perlu tidaknya penanganan pada baris 4 belum diputuskan.
kasus: analisis-risiko-belum-ditindaklanjuti
sop: pengelolaan-risiko
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta: {}
