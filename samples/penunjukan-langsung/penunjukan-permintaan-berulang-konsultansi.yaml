# Pasal 41 ayat (5) huruf f: yang ketiga tidak boleh.
kasus: penunjukan-permintaan-berulang-konsultansi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 90000000}
fakta:
  katalog_elektronik: tidak-tersedia
  kriteria_penunjukan: permintaan-berulang
  permintaan_berulang_ke: 3
  berulang_dalam_tiga_tahun: ya
  pekerjaan_pertama_sangat_baik: ya
