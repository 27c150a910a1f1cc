# Penunjukan langsung barang Rp90.000.000: tidak ada keadaan tertentu.
kasus: penunjukan-tanpa-kriteria-barang
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: barang, pagu: 90000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: tidak-ada
