# Besar jaminan pelaksanaan pada hari kasus, untuk SPPBJ dan pemeriksaannya: `persen` dari nilai kontrak, atau dari HPS
# bila penawarannya di bawah `ambang` persen HPS. Perubahan ditulis di atas, dengan `bila: {hari_akun: {sejak: …}}`.

turunan:
  aturan_jaminan:
    judul: besar jaminan pelaksanaan
    tabel:
      baris:
        - maka: {persen: "{menurut_aturan.jaminan_pelaksanaan_persen}", ambang: 80} # Pasal 33 ayat (3) Perpres 16/2018
