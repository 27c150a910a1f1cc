# Sanggah atas hasil seleksi dinyatakan tidak benar: laporan hasil pemilihan tetap diterima PPK (baris 15).
kasus: sanggah-ditolak-laporan-diteruskan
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
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: true
  sanggah_diterima: false
