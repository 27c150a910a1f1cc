# Pasal 41 ayat (5) huruf g: PA/KPA tidak menyetujui.
kasus: penunjukan-pemilihan-ulang-gagal-konsultansi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 500000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: pemilihan-ulang-gagal
  penunjukan_langsung_disetujui: tidak
