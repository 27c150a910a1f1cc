# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

spek-disetujui-tanpa-pendampingan:
  status: selesai
  jalur: 1-5 8-10
  keputusan:
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan

hps-disusun-dengan-pendampingan:
  status: selesai
  jalur: 1-10
  keputusan:
    persetujuan-spek-rab: disetujui
    pendampingan-hps: diperlukan

spek-ditolak-lalu-disetujui:
  status: selesai
  jalur: 1-4 3-5 8-10
  keputusan:
    persetujuan-spek-rab: [ditolak, disetujui]
    pendampingan-hps: tidak-diperlukan

spek-ditolak-dua-kali:
  status: selesai
  jalur: 1-4 3-4 3-10
  keputusan:
    persetujuan-spek-rab: [ditolak, ditolak, disetujui]
    pendampingan-hps: diperlukan

spek-ditolak-reviu-ulang-ditunggu:
  status: menunggu
  menunggu: spek_rab_disetujui
  jalur: 1-4 3-4
  keputusan:
    persetujuan-spek-rab: ditolak
  dasar:
    persetujuan-spek-rab: tafsir AN-44

keperluan-pendampingan-belum-dijawab:
  status: menunggu
  menunggu: perlu_pendampingan
  jalur: 1-5
  keputusan:
    persetujuan-spek-rab: disetujui

naskah-spek-dan-rancangan-kontrak:
  status: selesai
  jalur: 1-4 3-10
  keputusan:
    persetujuan-spek-rab: [ditolak, disetujui]
    pendampingan-hps: diperlukan
