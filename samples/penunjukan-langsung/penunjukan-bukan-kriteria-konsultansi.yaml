# Kriteria hak-paten bukan untuk konsultansi.
kasus: penunjukan-bukan-kriteria-konsultansi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 90000000}
fakta: {katalog_elektronik: tidak-tersedia, kriteria_penunjukan: hak-paten}
