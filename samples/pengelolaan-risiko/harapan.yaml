# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

risiko-ditolerir-sejak-analisis:
  status: selesai
  jalur: 1-4 14
  keputusan:
    penanganan-risiko: ditolerir

risiko-ditangani-lalu-ditolerir:
  status: selesai
  jalur: 1-11 14
  keputusan:
    penanganan-risiko: ditangani
    tindak-lanjut-risiko: ditolerir

risiko-dilanjutkan-satu-putaran:
  status: selesai
  jalur: 1-11 6-11 14
  keputusan:
    penanganan-risiko: ditangani
    tindak-lanjut-risiko: [lanjut, ditolerir]

eskalasi-diputus-ditolerir:
  status: selesai
  jalur: 1-14
  keputusan:
    penanganan-risiko: ditangani
    tindak-lanjut-risiko: eskalasi
    keputusan-eskalasi: ditolerir

eskalasi-diputus-penanganan-lanjutan:
  status: selesai
  jalur: 1-13 6-11 14
  keputusan:
    penanganan-risiko: ditangani
    tindak-lanjut-risiko: [eskalasi, ditolerir]
    keputusan-eskalasi: penanganan-lanjutan

eskalasi-dua-kali:
  status: selesai
  jalur: 1-13 6-14
  keputusan:
    penanganan-risiko: ditangani
    tindak-lanjut-risiko: [eskalasi, eskalasi]
    keputusan-eskalasi: [penanganan-lanjutan, ditolerir]

keputusan-eskalasi-ditunggu:
  status: menunggu
  menunggu: keputusan_eskalasi
  jalur: 1-13
  keputusan:
    penanganan-risiko: ditangani
    tindak-lanjut-risiko: eskalasi

tindak-lanjut-risiko-ditunggu:
  status: menunggu
  menunggu: tindak_lanjut_risiko
  jalur: 1-11
  keputusan:
    penanganan-risiko: ditangani

analisis-risiko-belum-ditindaklanjuti:
  status: menunggu
  menunggu: risiko_perlu_ditangani
  jalur: 1-4

naskah-rencana-penanganan:
  status: selesai
  jalur: 1-11 14
  keputusan:
    penanganan-risiko: ditangani
    tindak-lanjut-risiko: ditolerir
