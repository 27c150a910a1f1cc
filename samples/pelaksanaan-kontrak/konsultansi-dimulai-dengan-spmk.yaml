# Jasa konsultansi juga dimulai dengan SPMK (baris 10 angka 1).
kasus: konsultansi-dimulai-dengan-spmk
sop: pelaksanaan-kontrak
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100007"
  nama: Jasa Konsultansi Pengawasan Rehabilitasi Jaringan Irigasi
  jenis: konsultansi
  pagu: 780000000
  hps: 765500000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  hasil_disetujui: true
  anggaran_tersedia: true
  hasil_sesuai: true
  administrasi_sesuai: true
