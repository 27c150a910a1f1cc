# Swakelola jasa lainnya Rp500.000.000: tanpa HPS dan jaminan, berapa pun nilainya.
kasus: rencana-swakelola-jasa-lainnya-500-juta-aset-dikuasai
sop: penentuan-metode
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: swakelola, jenis: jasa-lainnya, pagu: 500000000}
fakta:
  aset_dikuasai_pengguna: ya
  tipe_swakelola: i
