# Untuk premis naskah tentang calon pemenang. Perbup tidak mempunyai keputusan bagi tender/seleksi yang semua penawarannya gugur.

turunan:
  penawar_tersisa: {judul: penawaran yang tidak gugur, saring: {dari: penawar, kolom: penawaran.gugur, kosong: true}}
  banyak_penawar_tersisa: {banyak: {dari: penawar_tersisa}}
  penawar_tersingkir: {judul: penawaran yang gugur, saring: {dari: penawar, kolom: penawaran.gugur, ada: true}}
  banyak_tersingkir: {banyak: {dari: penawar_tersingkir}}
  tanpa_pemenang:
    judul: semua penawaran gugur
    tabel:
      baris:
        - {bila: {banyak_tersingkir: {ada: ya, di_atas: 0}, banyak_penawar_tersisa: {ada: ya, sampai: 0}}, maka: true}
        - maka: false
