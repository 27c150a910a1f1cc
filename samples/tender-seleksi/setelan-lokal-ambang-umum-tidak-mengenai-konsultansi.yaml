# Ambang umum disetel, tetapi konsultansi memakai ambangnya sendiri: dasarnya bukan setelan lokal (baris 11).
kasus: setelan-lokal-ambang-umum-tidak-mengenai-konsultansi
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
parameter: {ambang_pa_umum: 500000000}
paket:
  kode_rup: "25100002"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  pagu: 1250000000
  hps: 1198000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
