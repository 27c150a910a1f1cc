# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

kuorum-tepat-tiga-peserta:
  status: selesai
  jalur: 1-6 8-9 11-12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: terpenuhi
  dasar:
    kuorum-peserta: tersurat
  dokumen:
    laporan-prakualifikasi-gagal: 0

kuorum-empat-peserta-lulus-empat:
  status: selesai
  jalur: 1-6 8-9 11-12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: terpenuhi

kuorum-empat-setelah-perpanjangan:
  status: selesai
  jalur: 1-9 11-12
  keputusan:
    kuorum-peserta: kurang
    kuorum-peserta-perpanjangan: terpenuhi
    kuorum-lulus: terpenuhi
  dasar:
    kuorum-peserta-perpanjangan: tersurat

kuorum-tepat-tiga-setelah-perpanjangan:
  status: selesai
  jalur: 1-9 11-12
  keputusan:
    kuorum-peserta: kurang
    kuorum-peserta-perpanjangan: terpenuhi
    kuorum-lulus: terpenuhi
  dasar:
    kuorum-peserta-perpanjangan: tafsir AN-33

gagal-dua-peserta-setelah-perpanjangan:
  status: gagal
  jalur: 1-7 10 12
  keputusan:
    kuorum-peserta: kurang
    kuorum-peserta-perpanjangan: gagal
  dasar:
    kuorum-peserta-perpanjangan: tersurat
  dokumen:
    ba-pembuktian: 0

gagal-tanpa-seorang-peserta:
  status: gagal
  jalur: 1-7 10 12
  keputusan:
    kuorum-peserta: kurang
    kuorum-peserta-perpanjangan: gagal

gagal-hanya-dua-yang-lulus:
  status: gagal
  jalur: 1-6 8-10 12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: gagal
  dokumen:
    laporan-prakualifikasi-gagal: 1

jumlah-peserta-ditunggu:
  status: menunggu
  menunggu: jumlah_peserta
  jalur: 1-6

hasil-perpanjangan-ditunggu:
  status: menunggu
  menunggu: jumlah_peserta_perpanjangan
  jalur: 1-7
  keputusan:
    kuorum-peserta: kurang

hasil-pembuktian-ditunggu:
  status: menunggu
  menunggu: jumlah_lulus
  jalur: 1-6 8-9
  keputusan:
    kuorum-peserta: terpenuhi

gagal-dengan-laporan-lengkap:
  status: gagal
  jalur: 1-10 12
  keputusan:
    kuorum-peserta: kurang
    kuorum-peserta-perpanjangan: terpenuhi
    kuorum-lulus: gagal

setelan-lokal-kuorum-dua:
  status: selesai
  jalur: 1-6 8-9 11-12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: terpenuhi
  dasar:
    kuorum-peserta: setelan-lokal
    kuorum-lulus: setelan-lokal

setelan-lokal-tepat-kuorum-setelah-perpanjangan:
  status: selesai
  jalur: 1-9 11-12
  keputusan:
    kuorum-peserta: kurang
    kuorum-peserta-perpanjangan: terpenuhi
    kuorum-lulus: terpenuhi
  dasar:
    kuorum-lulus: tafsir AN-42

jawaban-tersisa-diperingatkan:
  status: selesai
  jalur: 1-6 8-9 11-12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: terpenuhi
  peringatan: [jumlah_peserta, jumlah_peserta_perpanjangan]

# Menurut hukum nasional

pertama-dua-lulus-gagal:
  status: gagal
  jalur: 1-6 8-9 9a 10 12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: gagal
    prakualifikasi-ulang: gagal

ulang-dua-lulus-dilanjutkan:
  status: selesai
  jalur: 1-6 8-9 9a 11-12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: gagal
    prakualifikasi-ulang: dilanjutkan

ulang-tanpa-lulus-gagal:
  status: gagal
  jalur: 1-6 8-9 9a 10 12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: gagal
    prakualifikasi-ulang: gagal

ulang-satu-lulus-penunjukan-langsung:
  status: kembali
  jalur: 1-9 9a 12
  keputusan:
    kuorum-peserta: kurang
    kuorum-peserta-perpanjangan: terpenuhi
    kuorum-lulus: gagal
    prakualifikasi-ulang: penunjukan-langsung

# Menurut pedoman, Peraturan LKPP 3/2026

data-kualifikasi-tidak-dapat-diunduh:
  status: gagal
  jalur: 1-6 8-9 9a 9b 10 12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: gagal
    prakualifikasi-ulang: gagal
    tindak-lanjut-prakualifikasi: penyampaian-ulang

dua-peserta-tanpa-perpanjangan:
  status: gagal
  jalur: 1-6 8-9 9a 9b 10 12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: gagal
    prakualifikasi-ulang: gagal
    tindak-lanjut-prakualifikasi: evaluasi-ulang

pedoman-dua-peserta-setelah-perpanjangan:
  status: gagal
  jalur: 1-7 10 12
  keputusan:
    kuorum-peserta: kurang
    kuorum-peserta-perpanjangan: gagal

pedoman-ulang-dua-lulus:
  status: selesai
  jalur: 1-6 8-9 9a 11 11a 12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: gagal
    prakualifikasi-ulang: dilanjutkan
    sanggah-kualifikasi: tidak-ada

pedoman-ulang-satu-lulus:
  status: kembali
  jalur: 1-6 8-9 9a 12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: gagal
    prakualifikasi-ulang: penunjukan-langsung

pemilik-manfaat-sama-digugurkan:
  status: gagal
  jalur: 1-9 9a 9b 10 12
  keputusan:
    kuorum-peserta: kurang
    kuorum-peserta-perpanjangan: terpenuhi
    kuorum-lulus: gagal
    prakualifikasi-ulang: gagal
    tindak-lanjut-prakualifikasi: prakualifikasi-ulang

sanggah-kualifikasi-diterima:
  status: kembali
  jalur: 1-6 8-9 11 11a 12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: terpenuhi
    sanggah-kualifikasi: diterima

sanggah-kualifikasi-ditolak:
  status: selesai
  jalur: 1-6 8-9 11 11a 12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: terpenuhi
    sanggah-kualifikasi: ditolak

tanpa-sanggah-kualifikasi:
  status: selesai
  jalur: 1-6 8-9 11 11a 12
  keputusan:
    kuorum-peserta: terpenuhi
    kuorum-lulus: terpenuhi
    sanggah-kualifikasi: tidak-ada

naskah-penjelasan-kualifikasi:
  status: menunggu
  menunggu: jumlah_peserta
  jalur: 1-6
