# Pasal 38 ayat (5) huruf i: PA/KPA menyetujui, dan PA menetapkan penyedianya.
kasus: penunjukan-pemilihan-ulang-gagal
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: barang, pagu: 100000000001}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: pemilihan-ulang-gagal
  penunjukan_langsung_disetujui: ya
  dokumen_lengkap: ya
  hasil_penawaran: disepakati
