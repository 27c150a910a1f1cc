# Pasal 38 ayat (5) huruf k: yang kedua masih boleh.
kasus: penunjukan-permintaan-berulang
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: barang, pagu: 90000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: permintaan-berulang
  permintaan_berulang_ke: 2
  berulang_dalam_tiga_tahun: ya
  pekerjaan_pertama_sangat_baik: ya
  dokumen_lengkap: ya
  hasil_penawaran: disepakati
