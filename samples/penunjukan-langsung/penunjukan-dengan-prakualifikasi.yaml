# Sebelum Perpres 46/2025 kualifikasi dinilai lebih dahulu.
kasus: penunjukan-dengan-prakualifikasi
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2022-06-02
paket: {metode: penunjukan-langsung, jenis: konsultansi, pagu: 90000000}
fakta:
  kriteria_penunjukan: permintaan-berulang
  permintaan_berulang_ke: 2
  dokumen_lengkap: ya
  hasil_penawaran: disepakati
