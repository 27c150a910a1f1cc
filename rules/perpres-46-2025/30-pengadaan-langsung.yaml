# Pengadaan langsung dengan surat perintah kerja: yang berubah sejak Perpres 46/2025.

pengecualian:
  - id: spk-sesudah-katalog
    pokok: Katalog elektronik sebelum pengadaan langsung
    sifat: melengkapi
    menurut:
      - {tempat: Pasal 50 ayat (5), kutipan: apabila tersedia dalam katalog elektronik}
      - {tempat: Pasal 50 ayat (5b), kutipan: dilakukan berdasarkan penilaian PPK}
    isi: Yang tersedia dalam katalog dibeli di sana, kecuali PPK menilainya dikecualikan.
    ubah:
      sop:
        - sop: pengadaan-langsung
          baris:
            - label: "3"
              keputusan:
                - id: spk-katalog
                  hapus: [tanya_bila_perlu]
                  cabang:
                    - {aturan: spk-katalog-tidak-wajib, jika: katalog_elektronik = tidak-tersedia}
                    - aturan: spk-katalog-wajib
                      jika: katalog_elektronik = tersedia
                      penjelasan: Ubah paket.metode menjadi e-purchasing.
                    - aturan: spk-katalog-dikecualikan
                      nilai: dikecualikan
                      jika: katalog_elektronik = tersedia-tetapi-dikecualikan
                      lanjut: "4"
                      kutipan: dilakukan berdasarkan penilaian PPK
