# Pasal 38 ayat (5) huruf d: kriterianya terpenuhi.
kasus: penunjukan-kesatuan-konstruksi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konstruksi, pagu: 90000000}
fakta: {katalog_elektronik: tidak-tersedia, kriteria_penunjukan: kesatuan-konstruksi}
