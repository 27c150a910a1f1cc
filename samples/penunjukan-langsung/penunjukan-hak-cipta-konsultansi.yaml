# Pasal 41 ayat (5) huruf c: pagu tepat pada ambang PA.
kasus: penunjukan-hak-cipta-konsultansi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 10000000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: hak-cipta
  dokumen_lengkap: ya
  hasil_penawaran: disepakati
