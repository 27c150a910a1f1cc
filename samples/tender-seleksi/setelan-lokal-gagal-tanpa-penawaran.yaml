# Kuorum setempat satu, tetapi tidak ada penawaran sama sekali, juga setelah perpanjangan (baris 9 huruf b).
kasus: setelan-lokal-gagal-tanpa-penawaran
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
parameter: {kuorum_penawaran: 1}
paket:
  kode_rup: "25100005"
  nama: Jasa Kebersihan Gedung Kantor Pemerintah Daerah
  jenis: jasa-lainnya
  pagu: 1850000000
  hps: 1812000000
  perangkat_daerah: Sekretariat Daerah
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 0
  jumlah_penawaran_perpanjangan: 0
