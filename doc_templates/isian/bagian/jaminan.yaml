# Besar jaminan pelaksanaan pada hari kasus, untuk SPPBJ dan pemeriksaannya: `persen` dari nilai kontrak, atau dari HPS
# bila penawarannya di bawah `ambang` persen HPS. Keduanya diubah melalui parameternya.

turunan:
  aturan_jaminan:
    judul: besar jaminan pelaksanaan
    tabel:
      baris:
        - maka: {persen: "{menurut_aturan.jaminan_pelaksanaan_persen}", ambang: "{menurut_aturan.jaminan_dari_hps_persen}"}
  bebas_jaminan: # sebelum Perpres 46/2025, E-purchasing tidak memerlukan jaminan pelaksanaan
    tabel:
      baris:
        - {bila: {hari_akun: {sejak: 2025-04-30}}, maka: 0}
        - {bila: {kontrak.e_purchasing: {ada: ya, sama: [ya]}}, maka: 1}
        - {bila: {kontrak.e_purchasing: {ada: ya}}, maka: 0}
        - {bila: {metode: {ada: ya, sama: [e-purchasing]}}, maka: 1}
        - {bila: {metode_pemilihan: {ada: ya, kata: [purchasing, katalog]}}, maka: 1, menduga: {kontrak.e_purchasing: ya}}
        - maka: 0
