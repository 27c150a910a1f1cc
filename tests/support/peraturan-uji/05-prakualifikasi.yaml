# Three thresholds in a row. The wording of the second leaves a gap.

sop: prakualifikasi
judul: SOP Prakualifikasi
kolom: [{judul: POKJA, peran: kelompok-kerja}]
baris:
  - label: "4"
    kegiatan: Mengumumkan prakualifikasi
    lanjut:
      baris: "5"
      kutipan: Mengumumkan prakualifikasi
  - label: "5"
    kegiatan: Menerima dokumen
  - label: "6"
    kegiatan: "Menghitung peserta: jika 3 atau lebih dievaluasi; jika kurang diperpanjang"
    keputusan:
      - id: kuorum-peserta
        judul: Kuorum peserta
        cabang:
          - aturan: kuorum-peserta-terpenuhi
            nilai: terpenuhi
            jika: jumlah_peserta >= kuorum_peserta
            lanjut: "8"
            kutipan: jika 3 atau lebih dievaluasi
          - aturan: kuorum-peserta-kurang
            nilai: kurang
            jika: jumlah_peserta < kuorum_peserta
            lanjut: "7"
            kutipan: jika kurang diperpanjang
  - label: "7"
    kegiatan: "Menghitung lagi: jika lebih dari 3 dievaluasi; jika kurang dari 3 gagal"
    keputusan:
      - id: kuorum-peserta-perpanjangan
        judul: Kuorum sesudah perpanjangan
        cabang:
          - aturan: perpanjangan-terpenuhi
            nilai: terpenuhi
            jika: jumlah_peserta_perpanjangan >= kuorum_peserta
            lanjut: "8"
            dasar: tafsir
            kutipan: jika lebih dari 3 dievaluasi
            anomali: [AN-33]
            penjelasan: Tepat 3 peserta sudah cukup, seperti pada baris 6.
          - aturan: perpanjangan-gagal
            nilai: gagal
            jika: jumlah_peserta_perpanjangan < kuorum_peserta
            lanjut: "10"
            kutipan: jika kurang dari 3 gagal
        harfiah:
          anomali: [AN-33]
          cabang:
            - nilai: terpenuhi
              jika: jumlah_peserta_perpanjangan > kuorum_peserta
              kutipan: jika lebih dari 3 dievaluasi
            - nilai: gagal
              jika: jumlah_peserta_perpanjangan < kuorum_peserta
              kutipan: jika kurang dari 3 gagal
  - label: "8"
    kegiatan: Mengevaluasi dokumen
  - label: "9"
    kegiatan: "Membuktikan: jika peserta lulus tiga atau lebih ditetapkan; jika kurang gagal"
    keputusan:
      - id: kuorum-lulus
        judul: Kuorum peserta yang lulus
        cabang:
          - aturan: kuorum-lulus-terpenuhi
            nilai: terpenuhi
            jika: jumlah_lulus >= kuorum_lulus
            lanjut: "11"
            kutipan: jika peserta lulus tiga atau lebih ditetapkan
          - aturan: kuorum-lulus-gagal
            nilai: gagal
            jika: jumlah_lulus < kuorum_lulus
            lanjut: "10"
            kutipan: jika kurang gagal
  - label: "10"
    kegiatan: Menyatakan gagal
    status: gagal
    lanjut: {baris: "12", kutipan: Menyatakan gagal}
  - {label: "11", kegiatan: Menetapkan hasil}
  - {label: "12", kegiatan: Selesai, jenis: selesai}
