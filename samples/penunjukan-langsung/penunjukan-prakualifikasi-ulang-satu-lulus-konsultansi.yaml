# Penunjukan langsung jasa konsultansi Rp90.000.000: kriterianya berlaku untuk jenis ini.
kasus: penunjukan-prakualifikasi-ulang-satu-lulus-konsultansi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 90000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: prakualifikasi-ulang-satu-lulus
