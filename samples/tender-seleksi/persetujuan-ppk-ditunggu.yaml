# KAK hendak diubah dan usulannya sudah di tangan PPK, yang belum memutuskan (baris 5).
kasus: persetujuan-ppk-ditunggu
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100002"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  pagu: 1250000000
  hps: 1198000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perubahan_dokumen: [kak-spesifikasi]
