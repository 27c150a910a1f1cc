# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

dokumen-lengkap-prakualifikasi:
  status: selesai
  jalur: 1-4 6-8 10
  keputusan:
    reviu-dokumen-persiapan: lengkap
    metode-kualifikasi: prakualifikasi

dokumen-lengkap-pascakualifikasi:
  status: selesai
  jalur: 1-4 6-8 10
  keputusan:
    reviu-dokumen-persiapan: lengkap
    metode-kualifikasi: pascakualifikasi

dokumen-diperbaiki-dua-kali:
  status: selesai
  jalur: 1-5 4-5 4 6-8 10
  keputusan:
    reviu-dokumen-persiapan: [tidak-lengkap, tidak-lengkap, lengkap]
    metode-kualifikasi: pascakualifikasi

dokumen-tidak-lengkap-reviu-ulang-ditunggu:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur: 1-5 4
  keputusan:
    reviu-dokumen-persiapan: tidak-lengkap

kelengkapan-dokumen-belum-direviu:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur: 1-4

metode-kualifikasi-belum-ditetapkan:
  status: menunggu
  menunggu: metode_kualifikasi
  jalur: 1-4 6
  keputusan:
    reviu-dokumen-persiapan: lengkap

# Menurut hukum nasional

kebutuhan-strategis-wajib-e-purchasing:
  status: kembali
  jalur: 1 1a 10
  keputusan:
    e-purchasing: wajib

barang-200-juta-pengadaan-langsung:
  status: kembali
  jalur: 1 1a 1b 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: pengadaan-langsung
  dasar:
    pengadaan-langsung: tafsir AN-71

konsultansi-100-juta-pengadaan-langsung:
  status: kembali
  jalur: 1 1a 1b 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: pengadaan-langsung

konsultansi-50-juta-pengadaan-langsung:
  status: kembali
  jalur: 1 1a 1b 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: pengadaan-langsung

konstruksi-90-juta-pengadaan-langsung:
  status: kembali
  jalur: 1 1a 1b 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: pengadaan-langsung

tersedia-dalam-katalog-elektronik:
  status: kembali
  jalur: 1 1a 10
  keputusan:
    e-purchasing: wajib

konstruksi-400-juta-pengadaan-langsung:
  status: kembali
  jalur: 1 1a 1b 10
  keputusan:
    e-purchasing: dikecualikan
    pengadaan-langsung: pengadaan-langsung

barang-200-juta-tidak-dalam-katalog:
  status: kembali
  jalur: 1 1a 1b 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: pengadaan-langsung

konsultansi-100-juta-tidak-dalam-katalog:
  status: kembali
  jalur: 1 1a 1b 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: pengadaan-langsung

jasa-lainnya-150-juta-tidak-dalam-katalog:
  status: kembali
  jalur: 1 1a 1b 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: pengadaan-langsung

barang-di-atas-200-juta-direviu-pokja:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur: 1 1a 1b 2-4
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: tender-seleksi

# Menurut pedoman, Peraturan LKPP 3/2026

barang-tanpa-batas-domisili:
  status: selesai
  jalur: 1 1a 1b 2-4 6-7 7a 8 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: tender-seleksi
    reviu-dokumen-persiapan: lengkap
    metode-kualifikasi: pascakualifikasi
    pelaku-usaha-lokal: tidak-dibatasi

beda-pendapat-diputus-pa-kpa:
  status: selesai
  jalur: 1 1a 1b 2-4 4a 5 4 4a 5 4 4a 6-7 7a 7b 8 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: tender-seleksi
    reviu-dokumen-persiapan: [tidak-lengkap, tidak-lengkap, tidak-lengkap]
    perbedaan-pendapat-reviu: [tidak-ada, diperbaiki, diterima]
    metode-kualifikasi: pascakualifikasi
    pelaku-usaha-lokal: lokal
    domisili-penyedia: kabupaten-kota

konstruksi-7-5-miliar-untuk-provinsi:
  status: selesai
  jalur: 1 1a 1b 2-4 6-7 7a 7b 8 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: tender-seleksi
    reviu-dokumen-persiapan: lengkap
    metode-kualifikasi: pascakualifikasi
    pelaku-usaha-lokal: lokal
    domisili-penyedia: provinsi

konstruksi-tanpa-penyedia-kabupaten:
  status: selesai
  jalur: 1 1a 1b 2-4 6-7 7a 7b 8 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: tender-seleksi
    reviu-dokumen-persiapan: lengkap
    metode-kualifikasi: pascakualifikasi
    pelaku-usaha-lokal: lokal
    domisili-penyedia: provinsi

konstruksi-tanpa-penyedia-provinsi:
  status: selesai
  jalur: 1 1a 1b 2-4 6-7 7a 7b 8 10
  keputusan:
    e-purchasing: tidak-wajib
    pengadaan-langsung: tender-seleksi
    reviu-dokumen-persiapan: lengkap
    metode-kualifikasi: pascakualifikasi
    pelaku-usaha-lokal: lokal
    domisili-penyedia: nasional

naskah-perbaikan-dokumen-persiapan:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur: 1-5 4
  keputusan:
    reviu-dokumen-persiapan: tidak-lengkap
