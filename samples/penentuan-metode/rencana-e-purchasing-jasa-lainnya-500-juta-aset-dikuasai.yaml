# E-purchasing jasa lainnya Rp500.000.000: asetnya dikuasai pengguna, jadi tanpa jaminan pelaksanaan.
kasus: rencana-e-purchasing-jasa-lainnya-500-juta-aset-dikuasai
sop: penentuan-metode
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: e-purchasing, jenis: jasa-lainnya, pagu: 500000000}
fakta:
  aset_dikuasai_pengguna: ya
