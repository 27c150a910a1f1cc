# Usulan masa tanggung jawab atas cacat mutu: 6 bulan, tetapi tidak lebih pendek daripada masa pemeliharaan.
# Batas setiap baris adalah jumlah hari yang paling sedikit dalam sekian bulan berturut-turut.

turunan:
  bulan_pemeliharaan: {judul: masa pemeliharaan dalam bulan, hitung: {tambah: [kontrak.pemeliharaan_hari, 30], bagi: [30], desimal: 0}}
  cacat_mutu_bulan: # hanya usulan, jadi bukan hitungan
    tabel:
      baris:
        - {bila: {kontrak.cacat_mutu_bulan: {ada: ya}}, maka: "{kontrak.cacat_mutu_bulan}"}
        - {bila: {kontrak.pemeliharaan_hari: {ada: ya, di_atas: 1095}}, maka: "{bulan_pemeliharaan}"}
        - {bila: {kontrak.pemeliharaan_hari: {ada: ya, di_atas: 730}}, maka: 36}
        - {bila: {kontrak.pemeliharaan_hari: {ada: ya, di_atas: 546}}, maka: 24}
        - {bila: {kontrak.pemeliharaan_hari: {ada: ya, di_atas: 365}}, maka: 18}
        - {bila: {kontrak.pemeliharaan_hari: {ada: ya, di_atas: 273}}, maka: 12}
        - {bila: {kontrak.pemeliharaan_hari: {ada: ya, di_atas: 181}}, maka: 9}
        - maka: 6
