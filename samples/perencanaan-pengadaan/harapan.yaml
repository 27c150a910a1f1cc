# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

asistensi-diperlukan:
  status: selesai
  jalur: 1-12
  keputusan:
    asistensi-perencanaan: diperlukan

asistensi-tidak-diperlukan:
  status: selesai
  jalur: 1-3 6-12
  keputusan:
    asistensi-perencanaan: tidak-diperlukan

keperluan-asistensi-belum-dijawab:
  status: menunggu
  menunggu: perlu_asistensi
  jalur: 1-3

naskah-ppk-dan-asistensi:
  status: selesai
  jalur: 1-12
  keputusan:
    asistensi-perencanaan: diperlukan
