# Rencana kinerja sudah dipresentasikan (baris 6); Kepala UKPBJ belum memutuskan (baris 7).
kasus: persetujuan-rencana-kinerja-ditunggu
sop: pengelolaan-kinerja
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta: {}
