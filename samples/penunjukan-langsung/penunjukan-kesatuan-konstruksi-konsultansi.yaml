# Pasal 41 ayat (5) huruf e: kriterianya terpenuhi.
kasus: penunjukan-kesatuan-konstruksi-konsultansi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 90000000}
fakta: {katalog_elektronik: tidak-tersedia, kriteria_penunjukan: kesatuan-konstruksi}
