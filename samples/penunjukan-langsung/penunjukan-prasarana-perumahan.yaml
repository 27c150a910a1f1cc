# Pasal 38 ayat (5) huruf g: kriterianya terpenuhi.
kasus: penunjukan-prasarana-perumahan
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konstruksi, pagu: 90000000}
fakta: {katalog_elektronik: tidak-tersedia, kriteria_penunjukan: prasarana-perumahan}
