# A loop in an SOP that another calls.

sop: pelaksanaan-kontrak
judul: SOP Pelaksanaan Kontrak
kolom: [{judul: POKJA, peran: kelompok-kerja}]
baris:
  - {label: "11", kegiatan: Melaksanakan pekerjaan}
  - label: "12"
    kegiatan: "Memeriksa hasil: jika sesuai diterima; jika tidak diperbaiki"
    keputusan:
      - id: pemeriksaan-hasil
        judul: Pemeriksaan hasil
        cabang:
          - {aturan: hasil-ya, nilai: sesuai, jika: hasil_sesuai = ya, kutipan: jika sesuai diterima}
          - {aturan: hasil-tidak, nilai: tidak-sesuai, jika: hasil_sesuai = tidak, lanjut: "11", kutipan: jika tidak}
  - {label: "13", kegiatan: Menerima hasil}
