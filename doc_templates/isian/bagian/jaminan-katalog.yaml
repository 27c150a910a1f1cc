# Sebelum Perpres 46/2025, E-purchasing tidak memerlukan jaminan pelaksanaan.

turunan:
  bebas_jaminan:
    tabel:
      baris:
        - {bila: {hari_akun: {sejak: 2025-04-30}}, maka: 0}
        - {bila: {kontrak.e_purchasing: {ada: ya, sama: [ya]}}, maka: 1}
        - {bila: {kontrak.e_purchasing: {ada: ya}}, maka: 0}
        - {bila: {metode: {ada: ya, sama: [e-purchasing]}}, maka: 1}
        - {bila: {metode_pemilihan: {ada: ya, kata: [purchasing, katalog]}}, maka: 1, menduga: {kontrak.e_purchasing: ya}}
        - maka: 0
