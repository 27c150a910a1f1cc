# One yes-or-no question in a loop, with actors, times and papers.

sop: laporan-pemilihan
judul: SOP Laporan Pemilihan
kolom:
  - {judul: KASUBBAG, peran: kasubbag-pembinaan}
  - {judul: POKJA, peran: kelompok-kerja}
baris:
  - label: "1"
    kegiatan: Meminta data
    pelaksana:
      peran: kasubbag-pembinaan
    waktu: 30 Menit
    output:
      - {teks: Surat permintaan data, dokumen: surat-permintaan-data}
  - label: "2"
    kegiatan: Pokja mengolah data
    waktu: 5 Menit
  - label: "3"
    kegiatan: Menyusun draf laporan
    waktu: 15 Menit
  - label: "4"
    kegiatan: "Memeriksa draf: jika setuju laporan ditandatangani dan disahkan; jika tidak dikembalikan"
    waktu: 15 Menit
    output:
      - {teks: Laporan pelaksanaan pemilihan penyedia, dokumen: laporan-pelaksanaan-pemilihan}
    keputusan:
      - id: pengesahan-laporan
        judul: Pengesahan laporan
        cabang:
          - aturan: pengesahan-laporan-disetujui
            nilai: disetujui
            jika: laporan_disetujui = ya
            lanjut: "5"
            kutipan: jika setuju laporan ditandatangani dan disahkan
          - aturan: pengesahan-laporan-dikembalikan
            nilai: dikembalikan
            jika: laporan_disetujui = tidak
            lanjut: "3"
            kutipan: jika tidak dikembalikan
    dokumen:
      - {id: laporan-pelaksanaan-pemilihan, jika: keputusan.pengesahan-laporan = disetujui}
  - label: "5"
    kegiatan: Mengarsipkan laporan
    waktu: N/A
