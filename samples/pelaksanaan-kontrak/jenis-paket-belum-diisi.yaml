# Kontrak sudah ditandatangani, tetapi tanpa jenis pengadaan baris 10 tidak dapat memilih SPMK atau SPP.
kasus: jenis-paket-belum-diisi
sop: pelaksanaan-kontrak
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100003"
  nama: Pengadaan Mobil Ambulans Puskesmas
  pagu: 2400000000
  hps: 2352000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  hasil_disetujui: true
  anggaran_tersedia: true
