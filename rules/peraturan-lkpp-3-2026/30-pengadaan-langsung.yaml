# Pengadaan langsung dengan surat perintah kerja: langkah yang tersurat dalam pedoman.

pengecualian:
  - id: tahapan-pengadaan-langsung
    pokok: Tahapan pengadaan langsung dengan surat perintah kerja
    sifat: melengkapi
    menurut:
      - {tempat: Lampiran I 5.3.3 huruf b dan Lampiran II 5.3.3, kutipan: Pejabat Pengadaan mengundang 1 (satu)}
      - {tempat: Lampiran I 2.3.14, kutipan: kepada UKPBJ atau Pejabat Pengadaan sesuai dengan kewenangannya}
      - tempat: Lampiran I 5.3.2
        kutipan: >-
          Dalam hal informasi tersedia, Pejabat Pengadaan membandingkan harga dan kualitas paling sedikit dari 2 (dua)
          sumber informasi yang berbeda
      - tempat: Lampiran I 5.3.3 huruf b dan Lampiran II 5.3.3
        kutipan: sesuai jadwal yang telah ditentukan dalam undangan
      - tempat: Lampiran I 5.3.3 huruf b dan Lampiran II 5.3.3
        kutipan: Pejabat Pengadaan melakukan klarifikasi kepatuhan perpajakan
      - tempat: Lampiran I 5.3.3 huruf b dan Lampiran II 5.3.3
        kutipan: pengadaan langsung dinyatakan gagal dan dilakukan
      - tempat: Lampiran I 5.3.3 huruf b dan Lampiran II 5.3.3
        kutipan: Pejabat Pengadaan melaporkan hasil pengadaan langsung kepada PPK
      - {tempat: Lampiran I 5.3.3 huruf b dan Lampiran II 5.3.3, kutipan: tidak menghasilkan kesepakatan}
      - {tempat: Lampiran II 5.3.3, kutipan: calon Penyedia tidak memenuhi persyaratan}
    isi: Satu pelaku usaha diundang; bila gagal, pengadaan langsung diulang dengan pelaku usaha lain.
    ubah:
      sop:
        - sop: pengadaan-langsung
          baris:
            - {label: "5", menurut: {kutipan: kepada UKPBJ atau Pejabat Pengadaan sesuai dengan kewenangannya}}
            - label: "8"
              menurut:
                kutipan: >-
                  Dalam hal informasi tersedia, Pejabat Pengadaan membandingkan harga dan kualitas paling sedikit dari
                  2 (dua) sumber informasi yang berbeda
              kegiatan: >-
                Membandingkan harga dari dua sumber bila tersedia, dan memilih pelaku usaha berkinerja minimal cukup
                (kecuali usaha baru) dari kabupaten/kota setempat; bila tidak ada, dari provinsi, lalu nasional
              keputusan:
                - id: spk-survei
                  cabang:
                    - aturan: spk-survei-dilakukan
                      kutipan: >-
                        Dalam hal informasi tersedia, Pejabat Pengadaan membandingkan harga dan kualitas paling
                        sedikit dari 2 (dua) sumber informasi yang berbeda
                    - aturan: spk-survei-tidak-dilakukan
                      kutipan: >-
                        Dalam hal informasi tersedia, Pejabat Pengadaan membandingkan harga dan kualitas paling
                        sedikit dari 2 (dua) sumber informasi yang berbeda
            - {label: "9", menurut: {kutipan: Pejabat Pengadaan mengundang 1 (satu)}}
            - {label: "10", menurut: {kutipan: sesuai jadwal yang telah ditentukan dalam undangan}}
            - label: "11"
              menurut: {kutipan: Pejabat Pengadaan melakukan klarifikasi kepatuhan perpajakan}
              kegiatan: Membuka dan mengevaluasi penawaran, mengklarifikasi kepatuhan perpajakan, dan bernegosiasi
              keputusan:
                - id: spk-hasil
                  cabang:
                    - {aturan: spk-tidak-sepakat, kutipan: tidak menghasilkan kesepakatan}
                    - aturan: spk-tidak-memenuhi-syarat
                      kutipan: calon Penyedia tidak memenuhi persyaratan
                      dasar: tafsir
                      anomali: [AN-130]
                      penjelasan: Tersurat untuk konstruksi; Lampiran I hanya menyebut sistem gugur.
            - label: "12"
              menurut: {kutipan: pengadaan langsung dinyatakan gagal dan dilakukan}
              lanjut: {baris: "9", kutipan: pengadaan langsung dinyatakan gagal dan dilakukan}
            - {label: "14", menurut: {kutipan: Pejabat Pengadaan melaporkan hasil pengadaan langsung kepada PPK}}
