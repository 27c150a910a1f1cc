# Besar jaminan pelaksanaan pada hari kasus, untuk SPPBJ dan pemeriksaannya: `persen` dari nilai kontrak, atau dari HPS
# bila penawarannya di bawah `ambang` persen HPS. Keduanya diubah melalui parameternya.

turunan:
  aturan_jaminan:
    judul: besar jaminan pelaksanaan
    tabel:
      baris:
        - maka: {persen: "{menurut_aturan.jaminan_pelaksanaan_persen}", ambang: "{menurut_aturan.jaminan_dari_hps_persen}"}
