# Kuorum setempat satu: tanpa penawaran waktu diperpanjang, satu penawaran kemudian mencukupi (baris 9 huruf
# a).
kasus: setelan-lokal-satu-penawaran-setelah-perpanjangan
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
  jumlah_penawaran_perpanjangan: 1
  ada_sanggah: false
