turunan:
  tender_atau_seleksi:
    judul: sebutan pemilihan
    tabel: {baris: [{bila: {jenis_paket: {ada: ya, sama: [konsultansi]}}, maka: seleksi}, {maka: tender}]}
