# Persen yang ditahan selama masa pemeliharaan, untuk kontrak dan pemeriksaannya. Diubah melalui parameternya.

turunan:
  aturan_retensi:
    judul: besar retensi
    tabel:
      baris:
        - maka: {persen: "{menurut_aturan.besar_retensi_persen}"}
