# The gaps in the text, on which the interpretations rest.

anomali:
  - id: AN-01
    jenis: nomor-hilang
    baris:
      - persiapan-pemilihan/10
    catatan: Tidak ada baris 9.
    bacaan: Baris 10 mengikuti baris di atasnya.
    alternatif: Sebuah baris hilang.
  - id: AN-02
    jenis: nomor-hilang
    baris: [tender-seleksi/11]
    catatan: Tidak ada baris 9 dan baris 10.
    bacaan: Baris 11 mengikuti baris di atasnya.
    alternatif: Dua baris hilang.
  - id: AN-05
    jenis: nomor-hilang
    baris: [registrasi-auditor/7]
    catatan: Tidak ada baris 5 dan baris 6.
    bacaan: Baris 7 mengikuti baris di atasnya.
    alternatif: Dua baris hilang.
  - id: AN-33
    jenis: kasus-tak-terdefinisi
    baris: [prakualifikasi/7]
    catatan: Tepat 3 peserta sesudah perpanjangan tidak diatur.
    bacaan: Tiga peserta sudah cukup.
    alternatif: Tiga peserta belum cukup.
  - id: AN-34
    jenis: kasus-tak-terdefinisi
    baris: [tender-seleksi/8]
    catatan: Jumlah penawaran yang cukup tidak disebut.
    bacaan: Tiga penawaran sudah cukup.
    alternatif: Satu penawaran sudah cukup.
