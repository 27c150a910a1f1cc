# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

tidak-masuk-daftar-hitam-menurut-jawaban:
  status: selesai
  jalur: 1-8 10-11 12b 14-16
  keputusan:
    daftar-hitam: tidak-masuk
    verifikasi-berkas: sesuai
    pendaftaran-lpse-lain: belum

pendaftaran-dengan-naskah-lengkap:
  status: selesai
  jalur: 1-8 10-11 12b 14-16
  keputusan:
    daftar-hitam: tidak-masuk
    verifikasi-berkas: sesuai
    pendaftaran-lpse-lain: belum

masuk-daftar-hitam-menurut-jawaban:
  status: ditolak
  jalur: 1-9 16
  keputusan:
    daftar-hitam: masuk
  dokumen:
    checklist-penyedia: 0

sanksi-berakhir-sehari-sebelum-pemeriksaan:
  status: selesai
  jalur: 1-8 10-11 12b 14-16
  keputusan:
    daftar-hitam: tidak-masuk
    verifikasi-berkas: sesuai
    pendaftaran-lpse-lain: belum

sanksi-berakhir-pada-hari-pemeriksaan:
  status: ditolak
  jalur: 1-9 16
  keputusan:
    daftar-hitam: masuk

sanksi-berakhir-sehari-setelah-pemeriksaan:
  status: ditolak
  jalur: 1-9 16
  keputusan:
    daftar-hitam: masuk

sanksi-mulai-pada-hari-pemeriksaan:
  status: ditolak
  jalur: 1-9 16
  keputusan:
    daftar-hitam: masuk

sanksi-baru-mulai-sehari-kemudian:
  status: selesai
  jalur: 1-8 10-11 12b 14-16
  keputusan:
    daftar-hitam: tidak-masuk
    verifikasi-berkas: sesuai
    pendaftaran-lpse-lain: belum

sanksi-milik-npwp-lain:
  status: selesai
  jalur: 1-8 10-11 12b 14-16
  keputusan:
    daftar-hitam: tidak-masuk
    verifikasi-berkas: sesuai
    pendaftaran-lpse-lain: belum
  peringatan: >-
    PT Contoh Empat (NPWP 00.444.555.6-735.000) tidak dianggap masuk daftar hitam karena NPWP-nya berbeda, tetapi ada entri dengan
    nama yang sama: PT Contoh Empat, NPWP 00.444.999.9-731.000, 1 Januari 2020 sampai 31 Desember 2021. Pastikan nama dan NPWP-nya

daftar-hitam-kosong:
  peringatan: "daftar hitam kosong: tidak ada entri yang dibandingkan"
  status: selesai
  jalur: 1-8 10-11 12b 14-16
  keputusan:
    daftar-hitam: tidak-masuk
    verifikasi-berkas: sesuai
    pendaftaran-lpse-lain: belum

npwp-tanpa-tanda-baca-dan-dua-entri:
  status: ditolak
  jalur: 1-9 16
  keputusan:
    daftar-hitam: masuk

sanksi-peserta-kedua-bukan-pemohon:
  status: selesai
  jalur: 1-8 10-11 12b 14-16
  keputusan:
    daftar-hitam: tidak-masuk
    verifikasi-berkas: sesuai
    pendaftaran-lpse-lain: belum

jawaban-sejalan-dengan-daftar-hitam:
  status: ditolak
  jalur: 1-9 16
  keputusan:
    daftar-hitam: masuk

berkas-diperbaiki-daftar-hitam-tetap-berlaku:
  status: selesai
  jalur: 1-8 10 7-8 10-11 12b 14-16
  keputusan:
    daftar-hitam: [tidak-masuk, tidak-masuk]
    verifikasi-berkas: [tidak-sesuai, sesuai]
    pendaftaran-lpse-lain: belum

berkas-diperbaiki-jawaban-per-kunjungan:
  status: selesai
  jalur: 1-8 10 7-8 10-11 12b 14-16
  keputusan:
    daftar-hitam: [tidak-masuk, tidak-masuk]
    verifikasi-berkas: [tidak-sesuai, sesuai]
    pendaftaran-lpse-lain: belum
  dokumen:
    checklist-penyedia: 2

masuk-daftar-hitam-pada-pemeriksaan-kedua:
  status: ditolak
  jalur: 1-8 10 7-9 16
  keputusan:
    daftar-hitam: [tidak-masuk, masuk]
    verifikasi-berkas: tidak-sesuai

pemeriksaan-kedua-daftar-hitam-ditunggu:
  status: menunggu
  menunggu: masuk_daftar_hitam
  jalur: 1-8 10 7-8
  keputusan:
    daftar-hitam: tidak-masuk
    verifikasi-berkas: tidak-sesuai

sudah-terdaftar-di-lpse-lain:
  peringatan: "daftar hitam kosong: tidak ada entri yang dibandingkan"
  status: selesai
  jalur: 1-8 10-12 14-16
  keputusan:
    daftar-hitam: tidak-masuk
    verifikasi-berkas: sesuai
    pendaftaran-lpse-lain: sudah
  dokumen:
    tanda-terima-berkas: 0

daftar-hitam-belum-diperiksa:
  status: menunggu
  menunggu: masuk_daftar_hitam
  jalur: 1-8

pemohon-tanpa-npwp-menunggu:
  status: menunggu
  menunggu: masuk_daftar_hitam
  jalur: 1-8

verifikasi-berkas-ditunggu:
  peringatan: "daftar hitam kosong: tidak ada entri yang dibandingkan"
  status: menunggu
  menunggu: berkas_sesuai
  jalur: 1-8 10
  keputusan:
    daftar-hitam: tidak-masuk

pendaftaran-lpse-lain-belum-diperiksa:
  peringatan: "daftar hitam kosong: tidak ada entri yang dibandingkan"
  status: menunggu
  menunggu: terdaftar_lpse_lain
  jalur: 1-8 10-11
  keputusan:
    daftar-hitam: tidak-masuk
    verifikasi-berkas: sesuai
