# Calls other SOPs, one of them on a condition, and copies a paper.

sop: proses-utama
judul: SOP Proses Utama
kolom: [{judul: POKJA, peran: kelompok-kerja}]
baris:
  - label: "4"
    kegiatan: Menyiapkan pemilihan
    panggil: [{sop: persiapan-pemilihan}]
  - label: "5"
    kegiatan: Memilih penyedia
    panggil:
      - {sop: prakualifikasi, jika: keputusan.metode-kualifikasi = prakualifikasi}
      - {sop: tender-seleksi}
    output: [{teks: Laporan hasil, dokumen: laporan-hasil-pemilihan}]
    dokumen: [{id: laporan-hasil-pemilihan, salinan_dari: tender-seleksi/15}]
  - label: "6"
    kegiatan: Melaksanakan kontrak
    panggil: [{sop: pelaksanaan-kontrak}]
