# Barang yang dikirim tidak sesuai, lalu diganti penyedia dan diperiksa lagi: baris 11 dan 12 dua kali.
# Baris 12 huruf d: "... maka penyedia diharuskan memperbaiki pekerjaan / barang ..."
kasus: barang-tidak-sesuai-diganti-penyedia
sop: pelaksanaan-kontrak
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100004"
  nama: Pengadaan Komputer Laboratorium SMP
  jenis: barang
  pagu: 3600000000
  hps: 3540000000
  perangkat_daerah: Dinas Pendidikan
fakta:
  hasil_disetujui: true
  anggaran_tersedia: true
  hasil_sesuai: [false, true]
  administrasi_sesuai: true
