# Penunjukan langsung konstruksi Rp90.000.000: tiga calon gagal, dan tidak ada calon lain.
kasus: penunjukan-konstruksi-gagal
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konstruksi, pagu: 90000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: satu-pelaku-usaha
  dokumen_lengkap: [tidak, ya]
  hasil_penawaran: [tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]
  ada_calon_lain: [ya, ya, tidak]
