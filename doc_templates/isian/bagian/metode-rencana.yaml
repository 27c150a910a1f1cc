# Metode pemilihan dalam naskah yang mendahului penetapan metode: metode kualifikasi dan evaluasinya belum dipilih Pokja.

turunan:
  menyebut_kualifikasi:
    tabel:
      baris:
        - {bila: {metode_pemilihan: {ada: ya, kata: [cepat, langsung, purchasing]}}, maka: false}
        - {bila: {metode_pemilihan: {ada: ya, kata: [prakualifikasi, pascakualifikasi, kualifikasi]}}, maka: true}
        - maka: false
  metode_rencana:
    judul: metode pemilihan
    tabel:
      baris:
        - {bila: {menyebut_kualifikasi: ya, metode_pemilihan: {kata: [seleksi]}}, maka: Seleksi}
        - {bila: {menyebut_kualifikasi: ya, metode_pemilihan: {kata: [tender]}}, maka: Tender}
        - maka: "{metode_pemilihan}"
