# Pedoman LKPP menyerahkan langkah E-purchasing kepada peraturan katalog, yang tidak dimuat di sini.

pengecualian:
  - id: e-purchasing-diatur-tersendiri
    pokok: Langkah E-purchasing diatur tersendiri
    sifat: melengkapi
    menurut:
      - {tempat: Lampiran I 5.1, kutipan: Ketentuan mengenai metode pemilihan melalui e-purchasing diatur tersendiri}
    isi: Hasil transaksi dalam katalog dicatat; caranya tidak dinilai.
    ubah:
      sop:
        - sop: e-purchasing
          baris:
            - {label: "8", menurut: {kutipan: e-purchasing diatur tersendiri}}
