# Tanpa kesepakatan, PA/KPA memutus menerima hasil pemilihan, dan SPPBJ terbit.
# Baris 5 huruf d: "Menerima hasil pemilihan penyedia. ..."
kasus: perselisihan-diputus-pa-menerima
sop: pelaksanaan-kontrak
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100006"
  nama: Peningkatan Ruas Jalan Kabupaten
  jenis: konstruksi
  pagu: 24750000000
  hps: 24500000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  hasil_disetujui: false
  sepakat: false
  keputusan_pa: menerima
  anggaran_tersedia: true
  hasil_sesuai: true
  administrasi_sesuai: true
