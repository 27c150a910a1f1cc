# Penunjukan langsung jasa lainnya Rp100.000.000.000: penyedianya ditetapkan Pokja.
kasus: penunjukan-jasa-lainnya-100-miliar
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: jasa-lainnya, pagu: 100000000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: satu-pelaku-usaha
  dokumen_lengkap: ya
  hasil_penawaran: disepakati
  aset_dikuasai_pengguna: tidak
