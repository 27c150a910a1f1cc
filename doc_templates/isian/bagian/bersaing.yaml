turunan:
  bersaing:
    judul: pemilihan diikuti beberapa penyedia yang bersaing
    tabel:
      baris:
        - {bila: {pemilih: {ada: tidak}}, maka: true}
        - {bila: {metode: {ada: ya, sama: [tender-cepat]}}, maka: true}
        - {maka: false}
