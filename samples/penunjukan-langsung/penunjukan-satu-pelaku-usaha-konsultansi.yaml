# Pasal 41 ayat (5) huruf b: pagu di atas ambang PA.
kasus: penunjukan-satu-pelaku-usaha-konsultansi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 10000000001}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: satu-pelaku-usaha
  dokumen_lengkap: ya
  hasil_penawaran: disepakati
