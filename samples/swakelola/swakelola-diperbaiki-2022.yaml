# Tipe I menurut Perpres 12/2021; hasilnya diperbaiki sekali.
kasus: swakelola-diperbaiki-2022
sop: swakelola
regulasi: berlaku
tanggal: 2022-07-04
paket: {metode: swakelola, nama: Paket Contoh, jenis: jasa-lainnya, pagu: 90000000}
fakta:
  tipe_swakelola: i
  dana_tahap_dibayarkan: tidak
  swakelola_selesai: [ya, ya]
  hasil_swakelola_sesuai: [tidak, ya]
