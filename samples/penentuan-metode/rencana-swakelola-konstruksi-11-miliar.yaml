# Swakelola konstruksi Rp11.000.000.000: tanpa HPS dan jaminan, berapa pun nilainya.
kasus: rencana-swakelola-konstruksi-11-miliar
sop: penentuan-metode
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: swakelola, jenis: konstruksi, pagu: 11000000000}
fakta:
  tipe_swakelola: i
