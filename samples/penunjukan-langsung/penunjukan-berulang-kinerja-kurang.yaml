# Pekerjaan pertama tidak dinilai sangat baik.
kasus: penunjukan-berulang-kinerja-kurang
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: barang, pagu: 90000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: permintaan-berulang
  permintaan_berulang_ke: 1
  berulang_dalam_tiga_tahun: ya
  pekerjaan_pertama_sangat_baik: tidak
