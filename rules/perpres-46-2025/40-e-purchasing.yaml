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
