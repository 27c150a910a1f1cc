# Hasil pemilihan ditolak, tetapi pembahasan dengan Pokja mencapai kesepakatan.
# Baris 4 huruf a: "Jika tercapai kesepakatan maka proses dilanjutkan ke penerbitan SPPBJ".
kasus: perselisihan-berakhir-sepakat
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
  hasil_disetujui: false
  sepakat: true
  anggaran_tersedia: true
  hasil_sesuai: true
  administrasi_sesuai: true
