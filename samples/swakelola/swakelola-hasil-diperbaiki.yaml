# Tipe II tanpa kesepakatan kerja sama; hasilnya diperbaiki sekali.
kasus: swakelola-hasil-diperbaiki
sop: swakelola
regulasi: berlaku
tanggal: 2025-04-30
paket: {metode: swakelola, nama: Paket Contoh, jenis: barang, pagu: 900000000}
fakta:
  tipe_swakelola: ii
  ada_kesepakatan_kerja_sama: tidak
  dana_tahap_dibayarkan: tidak
  swakelola_selesai: [ya, ya]
  hasil_swakelola_sesuai: [tidak, ya]
