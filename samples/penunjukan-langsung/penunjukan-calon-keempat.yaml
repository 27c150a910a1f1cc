# Penunjukan langsung konstruksi Rp10.000.000: tiga calon gagal, lalu calon keempat diundang; tanpa HPS.
kasus: penunjukan-calon-keempat
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konstruksi, pagu: 10000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: satu-pelaku-usaha
  dokumen_lengkap: [tidak, ya]
  hasil_penawaran: [tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]
  ada_calon_lain: [ya, ya, ya]
