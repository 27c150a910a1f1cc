# Untuk premis naskah tentang calon pemenang. Perbup tidak mempunyai keputusan bagi tender/seleksi yang semua penawarannya gugur.

turunan:
  penawar_tersisa: {judul: penawaran yang tidak gugur, saring: {dari: penawar, kolom: penawaran.gugur, kosong: true}}
  banyak_penawar_tersisa: {banyak: {dari: penawar_tersisa}}
  tanpa_pemenang:
    judul: semua penawaran gugur
    tabel: {baris: [{bila: {banyak_penawar_tersisa: {ada: ya, sampai: 0}}, maka: true}, {maka: false}]}
