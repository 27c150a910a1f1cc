# Sejak Perpres 46/2025, PPK menilai ketersediaan dalam katalog dan pengecualiannya.

pengecualian:
  - id: e-purchasing-dinilai-ppk
    pokok: Penilaian katalog elektronik sebelum E-purchasing
    sifat: melengkapi
    menurut:
      - {tempat: Pasal 50 ayat (5), kutipan: wajib dilakukan untuk memenuhi kebutuhan Barang/jasa apabila tersedia dalam katalog elektronik}
      - {tempat: Pasal 50 ayat (5b), kutipan: dilakukan berdasarkan penilaian PPK}
    isi: Paket yang tidak tersedia dalam katalog, atau yang dikecualikan PPK, beralih ke metode lain.
    ubah:
      fakta:
        - {id: katalog_tercantum, hapus: semua}
      sop:
        - sop: e-purchasing
          baris:
            - label: "3"
              output: [{teks: Penilaian katalog, dokumen: penilaian-katalog}]
              dokumen:
                - id: penilaian-katalog
                  kutipan: dilakukan berdasarkan penilaian PPK
                  dasar: tafsir
                  anomali: [AN-140]
                  penjelasan: Hasil penelusuran dicatat juga bila tidak ada pengecualian.
              keputusan:
                - id: katalog-ketersediaan
                  cabang:
                    - {aturan: katalog-tersedia, jika: katalog_elektronik = tersedia}
                    - {aturan: katalog-tidak-tersedia, jika: katalog_elektronik = tidak-tersedia, penjelasan: Pilih metode lain.}
                    - aturan: katalog-dikecualikan
                      nilai: dikecualikan
                      jika: katalog_elektronik = tersedia-tetapi-dikecualikan
                      lanjut: "12"
                      status: kembali
                      kutipan: dilakukan berdasarkan penilaian PPK
                      penjelasan: Pilih metode lain.

  - id: e-purchasing-berjaminan
    pokok: Jaminan pelaksanaan atas surat pesanan
    sifat: melengkapi
    menurut:
      - {tempat: Pasal I angka 19, kutipan: huruf b Pasal 33 dihapus}
    isi: E-purchasing tidak lagi dikecualikan dari jaminan pelaksanaan.
    ubah:
      besaran:
        - id: dasar_jaminan_pesanan
          judul: dasar jaminan pelaksanaan
          tipe: rupiah
          nilai:
            - {bila: ada paket.hps dan kontrak.nilai < ambang_jaminan kali paket.hps, nilai: paket.hps}
            - {bila: ada kontrak.nilai, nilai: kontrak.nilai}
      pemeriksaan:
        - id: pesanan-tanpa-jaminan
          tingkat: salah
          dasar: [pasal-33-1, pasal-33-3]
          bila: >-
            ada surat-pesanan dan tidak ada surat-pesanan.jaminan_nilai dan kontrak.nilai > batas_jaminan_pelaksanaan
            dan (paket.jenis salah satu dari [barang, konstruksi]
            atau (paket.jenis = jasa-lainnya dan aset_dikuasai_pengguna = tidak))
          pesan: "Pesanan {kontrak.nilai} memerlukan jaminan pelaksanaan {persen_jaminan kali dasar_jaminan_pesanan}. Catat jaminannya dalam surat pesanan."
        - id: jaminan-pesanan-kurang
          tingkat: salah
          dasar: [pasal-33-3]
          bila: ada surat-pesanan.jaminan_nilai dan surat-pesanan.jaminan_nilai + 1 < persen_jaminan kali dasar_jaminan_pesanan
          pesan: "Jaminan pelaksanaan {surat-pesanan.jaminan_nilai} kurang dari {persen_jaminan} nilai pesanan ({persen_jaminan} HPS bila harganya di bawah {ambang_jaminan} HPS), yaitu {persen_jaminan kali dasar_jaminan_pesanan}."
