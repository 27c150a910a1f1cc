# Keputusan penetapan PPK dalam kasus ini (sk-ppk), hanya bila menetapkan PPK naskah ini. Tanpa itu templat mencetak `ppk.sk`.

turunan:
  keputusan_ppk:
    judul: keputusan penetapan PPK dalam paket ini
    tabel:
      baris:
        - bila:
            sebelumnya.sk_ppk.nomor: {ada: ya}
            sebelumnya.sk_ppk.tanggal: {ada: ya}
            sebelumnya.sk_ppk.nip_ditetapkan: {ada: ya, seperti: ppk.nip}
          maka: Keputusan {penetap.sebutan} Nomor {sebelumnya.sk_ppk.nomor} tanggal {sebelumnya.sk_ppk.tanggal}
