# Nama metode dalam judul undangan dan berita acara hasilnya, di luar tender dan seleksi.

turunan:
  metode_langsung:
    judul: nama metode pemilihan
    tabel: {baris: [{bila: {metode: {ada: ya, sama: [penunjukan-langsung]}}, maka: Penunjukan Langsung}, {maka: Pengadaan Langsung}]}
