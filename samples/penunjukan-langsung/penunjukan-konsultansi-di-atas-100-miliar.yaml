# Penunjukan langsung jasa konsultansi Rp100.000.000.001: penyedianya ditetapkan PA.
kasus: penunjukan-konsultansi-di-atas-100-miliar
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 100000000001}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: satu-pelaku-usaha
  dokumen_lengkap: ya
  hasil_penawaran: disepakati
