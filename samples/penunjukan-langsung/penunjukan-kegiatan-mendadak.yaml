# Pasal 38 ayat (5) huruf b: kriterianya terpenuhi.
kasus: penunjukan-kegiatan-mendadak
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: barang, pagu: 90000000}
fakta: {katalog_elektronik: tidak-tersedia, kriteria_penunjukan: kegiatan-mendadak}
