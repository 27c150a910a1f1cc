# Sebutan Perpres 16/2018 pada tanggal naskah. Pasalnya dikutip dari Perpres itu, juga setelah diubah.

turunan:
  perpres_pengadaan:
    judul: sebutan Peraturan Presiden
    tabel:
      baris:
        - {bila: {tanggal: {ada: ya, sejak: 2021-02-02}}, maka: Peraturan Presiden Nomor 16 Tahun 2018 beserta perubahannya}
        - maka: Peraturan Presiden Nomor 16 Tahun 2018
