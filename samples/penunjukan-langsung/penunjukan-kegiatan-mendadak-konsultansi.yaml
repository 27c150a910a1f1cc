# Penunjukan langsung jasa konsultansi Rp90.000.000: kriterianya tidak berlaku untuk jenis ini.
kasus: penunjukan-kegiatan-mendadak-konsultansi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 90000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: kegiatan-mendadak
