# Tiga pelaku usaha gagal dan tidak ada calon lain.
kasus: penunjukan-tanpa-calon-lain
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: barang, pagu: 90000000}
fakta:
  katalog_elektronik: tersedia-tetapi-dikecualikan
  dokumen_lengkap: [tidak, ya]
  hasil_penawaran: [tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]
  kriteria_penunjukan: pemutusan-kontrak
  ada_calon_lain: [ya, ya, tidak]
