# Draf sudah diperbaiki; pemeriksaan keduanya oleh Kepala Bagian pada baris 4 belum selesai.
kasus: laporan-dikembalikan-koreksi-ditunggu
sop: laporan-pemilihan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  laporan_disetujui: false
