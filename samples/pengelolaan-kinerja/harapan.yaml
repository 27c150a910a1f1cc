# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

rencana-disetujui-indikator-tercapai:
  status: selesai
  jalur: 1-19
  keputusan:
    persetujuan-rencana-kinerja: disetujui
    tindak-lanjut-kinerja: indikator-selesai

rencana-diperbaiki-lalu-dilanjutkan:
  status: selesai
  jalur: 1-7 2-19
  keputusan:
    persetujuan-rencana-kinerja: [perbaikan, disetujui]
    tindak-lanjut-kinerja: lanjut-tanpa-perbaikan

rekomendasi-dua-kali-dijalankan:
  status: selesai
  jalur: 1-18 12-18 12-19
  keputusan:
    persetujuan-rencana-kinerja: disetujui
    tindak-lanjut-kinerja: [rekomendasi-disetujui, rekomendasi-disetujui, indikator-selesai]

rapat-kinerja-berikutnya-ditunggu:
  status: menunggu
  menunggu: hasil_rapat
  jalur: 1-18 12-18
  keputusan:
    persetujuan-rencana-kinerja: disetujui
    tindak-lanjut-kinerja: rekomendasi-disetujui

persetujuan-rencana-kinerja-ditunggu:
  status: menunggu
  menunggu: rencana_disetujui
  jalur: 1-7

naskah-persetujuan-dan-sosialisasi:
  status: selesai
  jalur: 1-18 12-19
  keputusan:
    persetujuan-rencana-kinerja: disetujui
    tindak-lanjut-kinerja: [rekomendasi-disetujui, lanjut-tanpa-perbaikan]
