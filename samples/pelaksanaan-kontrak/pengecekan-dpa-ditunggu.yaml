# SPPBJ sudah terbit; ketersediaan anggaran menurut DPA pada baris 7 belum dicek.
kasus: pengecekan-dpa-ditunggu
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
