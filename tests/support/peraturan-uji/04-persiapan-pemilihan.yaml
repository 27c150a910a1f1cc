# A choice that the calling SOP reads.

sop: persiapan-pemilihan
judul: SOP Persiapan Pemilihan
kolom: [{judul: POKJA, peran: kelompok-kerja}]
baris:
  - label: "8"
    kegiatan: Memilih prakualifikasi atau pascakualifikasi
    keputusan:
      - id: metode-kualifikasi
        judul: Metode kualifikasi
        cabang:
          - {aturan: metode-pra, nilai: prakualifikasi, jika: metode_kualifikasi = prakualifikasi, kutipan: Memilih}
          - {aturan: metode-pasca, nilai: pascakualifikasi, jika: metode_kualifikasi = pascakualifikasi, kutipan: Memilih}
  - {label: "10", kegiatan: Selesai, jenis: selesai}
