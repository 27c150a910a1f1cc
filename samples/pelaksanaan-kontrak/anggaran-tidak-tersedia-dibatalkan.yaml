# SPPBJ sudah terbit (baris 6), tetapi menurut DPA anggarannya tidak ada, maka PA/KPA membatalkan tender.
# Baris 7 huruf b: "Jika tidak tersedia lapor ke PA/KPA"; baris 8: "... dan membatalkan tender/ seleksi".
kasus: anggaran-tidak-tersedia-dibatalkan
sop: pelaksanaan-kontrak
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100005"
  nama: Jasa Kebersihan Gedung Kantor Pemerintah Daerah
  jenis: jasa-lainnya
  pagu: 1850000000
  hps: 1812000000
  perangkat_daerah: Sekretariat Daerah
fakta:
  hasil_disetujui: true
  anggaran_tersedia: false
