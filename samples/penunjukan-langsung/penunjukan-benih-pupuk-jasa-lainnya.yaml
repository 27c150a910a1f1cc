# Penunjukan langsung jasa lainnya Rp90.000.000: kriterianya berlaku untuk jenis ini.
kasus: penunjukan-benih-pupuk-jasa-lainnya
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: jasa-lainnya, pagu: 90000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: benih-pupuk
