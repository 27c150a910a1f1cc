# Dokumen yang menurut pemeriksaan administratif terakhir tidak ada atau tidak sesuai.

turunan:
  diperiksa:
    setiap:
      dari: sebelumnya.hasil_periksa_administratif.dokumen_diperiksa
      turunan:
        keadaan:
          tabel:
            baris:
              - {bila: {ada: {ada: ya, sama: [tidak]}}, maka: kurang}
              - {bila: {sesuai: {ada: ya, sama: [tidak]}}, maka: kurang}
              - maka: cukup
  kurang: {judul: dokumen yang tidak ada atau tidak sesuai, saring: {dari: diperiksa, kolom: keadaan, sama: [kurang]}}
