# Baris 4 tidak mengatur penolakan; rancangannya direviu kembali pada baris 3 (tafsir AN-44).
# Jawabannya daftar: satu untuk setiap kali baris 4 dikunjungi.
kasus: spek-ditolak-lalu-disetujui
sop: persiapan-pengadaan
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
  spek_rab_disetujui: [false, true]
  perlu_pendampingan: false
