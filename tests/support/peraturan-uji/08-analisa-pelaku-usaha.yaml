# A threshold that is no parameter.

sop: analisa-pelaku-usaha
judul: SOP Analisa Pelaku Usaha
kolom: [{judul: POKJA, peran: kelompok-kerja}]
baris:
  - label: "5"
    kegiatan: Menghitung pelaku usaha
    keputusan:
      - id: ketersediaan-pelaku-usaha
        judul: Ketersediaan pelaku usaha
        cabang:
          - {aturan: usaha-ada, nilai: tersedia, jika: jumlah_pelaku_usaha_memenuhi >= 1, kutipan: Menghitung}
          - {aturan: usaha-tiada, nilai: tidak-tersedia, jika: jumlah_pelaku_usaha_memenuhi < 1, kutipan: Menghitung}
  - {label: "6", kegiatan: Melaporkan hasil}
