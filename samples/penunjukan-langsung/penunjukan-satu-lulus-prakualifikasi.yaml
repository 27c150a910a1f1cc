# Hanya satu peserta lulus prakualifikasi ulang.
kasus: penunjukan-satu-lulus-prakualifikasi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: barang, pagu: 900000000}
fakta: {katalog_elektronik: tidak-tersedia, kriteria_penunjukan: prakualifikasi-ulang-satu-lulus}
