# Swakelola barang Rp10.000.000: tanpa HPS dan jaminan, berapa pun nilainya.
kasus: rencana-swakelola-barang-10-juta
sop: penentuan-metode
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: swakelola, jenis: barang, pagu: 10000000}
fakta:
  tipe_swakelola: i
