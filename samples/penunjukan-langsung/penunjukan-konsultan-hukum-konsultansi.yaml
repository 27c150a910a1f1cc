# Pasal 41 ayat (5) huruf d: kriterianya terpenuhi.
kasus: penunjukan-konsultan-hukum-konsultansi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 90000000}
fakta: {katalog_elektronik: tidak-tersedia, kriteria_penunjukan: konsultan-hukum}
