# Rencana diperbaiki dari baris 2 (tafsir AN-42) sebelum disetujui; rapat melanjutkan tanpa upaya perbaikan.
# Baris 18: "Melanjutkan proses tanpa adanya upaya perbaikan".
kasus: rencana-diperbaiki-lalu-dilanjutkan
sop: pengelolaan-kinerja
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  rencana_disetujui: [false, true]
  hasil_rapat: lanjut-tanpa-perbaikan
