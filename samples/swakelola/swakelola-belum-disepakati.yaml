# Sebelum Perpres 46/2025 tipe II memerlukan kesepakatan kerja sama.
kasus: swakelola-belum-disepakati
sop: swakelola
regulasi: berlaku
tanggal: 2025-04-29
paket: {metode: swakelola, nama: Paket Contoh, jenis: barang, pagu: 900000000}
fakta: {tipe_swakelola: ii, ada_kesepakatan_kerja_sama: tidak}
