# Pasal 51 ayat (2) huruf b Perpres 16/2018 mencukupkan satu penawaran; perangkat daerah menyetelnya begitu.
# Baris 8 huruf a, ditandai setelan-lokal.
kasus: setelan-lokal-satu-penawaran-cukup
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
  jumlah_penawaran: 1
  ada_sanggah: false
