# Dari kapan sampai kapan pekerjaan terlambat: untuk surat denda, serah terima, dan pembayaran.

turunan:
  harus_selesai: {pakai: {yang_ada: [sebelumnya.adendum_kontrak.tanpa_denda_sampai, kontrak.selesai]}}
  diajukan: {ambil: {dari: sebelumnya.ba_pemeriksaan_hasil, kolom: permohonan_tanggal}}
  pemutusan: {saring: {dari: sebelumnya.pemutusan_kontrak, kolom: tahap, sama: [pemutusan]}}
  banyak_pemutusan: {banyak: {dari: pemutusan}}
  diputus:
    tabel:
      baris:
        - {bila: {banyak_pemutusan: 0}, maka: tidak}
        - {bila: {sebelumnya.bast.tanggal: {ada: ya, sebelum: pemutusan.tanggal}}, maka: dalam pemeliharaan}
        - {bila: {pemutusan.tanggal: {sejak: 2000-01-01}}, maka: sebelum selesai} # tanpa tanggal belum diketahui mana yang lebih dahulu
  akhir_pekerjaan: {tabel: {baris: [{bila: {diputus: sebelum selesai}, maka: "{pemutusan.tanggal}"}, {maka: "{diajukan}"}]}}
  # Surat denda atas sebuah bagian mungkin mengenai bagian lain, jadi harinya tidak ikut dijumlahkan.
  surat_denda:
    setiap:
      dari: sebelumnya.perhitungan_denda
      turunan:
        hari_seluruh: {tabel: {baris: [{bila: {nilai_bagian: {ada: ya}, kontrak.denda_atas_bagian: 1}, maka: 0}, {maka: "{hari}"}]}}
  hari_didenda: {judul: hari yang sudah didenda, jumlah: {dari: surat_denda, kolom: hari_seluruh}}
