# A condition of two halves, behind another decision.

sop: tender-seleksi
judul: SOP Tender
kolom: [{judul: POKJA, peran: kelompok-kerja}]
baris:
  - label: "8"
    kegiatan: "Menghitung penawaran: jika cukup dibuka; jika kurang gagal"
    keputusan:
      - id: kuorum-penawaran
        judul: Kuorum penawaran
        cabang:
          - {aturan: penawaran-cukup, nilai: cukup, jika: jumlah_penawaran >= kuorum_penawaran, kutipan: jika cukup dibuka}
          - aturan: penawaran-kurang
            nilai: kurang
            jika: jumlah_penawaran < kuorum_penawaran
            lanjut: "16"
            status: gagal
            kutipan: jika kurang gagal
  - label: "11"
    kegiatan: Pemenang barang di atas 100 M dan konsultansi di atas 10 M ditetapkan PA, lainnya oleh Pokja
    keputusan:
      - id: penetap-pemenang
        judul: Penetap pemenang
        cabang:
          - aturan: penetap-pemenang-pa-kpa
            nilai: pa-kpa
            jika: >-
              (paket.jenis = konsultansi dan paket.pagu > ambang_pa_konsultansi) atau
              (paket.jenis = barang dan paket.pagu > ambang_pa_umum)
            kutipan: ditetapkan PA
          - aturan: penetap-pemenang-pokja
            nilai: pokja
            jika: >-
              (paket.jenis = konsultansi dan paket.pagu <= ambang_pa_konsultansi) atau
              (paket.jenis = barang dan paket.pagu <= ambang_pa_umum)
            kutipan: lainnya oleh Pokja
  - label: "13"
    kegiatan: Menerima sanggah
    keputusan:
      - id: sanggah
        judul: Sanggah
        cabang:
          - {aturan: sanggah-ada, nilai: ada, jika: ada_sanggah = ya, kutipan: Menerima sanggah}
          - {aturan: sanggah-tidak-ada, nilai: tidak-ada, jika: ada_sanggah = tidak, kutipan: Menerima sanggah}
  - label: "15"
    kegiatan: Melaporkan hasil
    output: [{teks: Laporan hasil, dokumen: laporan-hasil-pemilihan}]
  - {label: "16", kegiatan: Selesai, jenis: selesai}
