# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

satu-pelaku-usaha-memenuhi:
  status: selesai
  jalur: 1-5 7-9
  keputusan:
    ketersediaan-pelaku-usaha: tersedia

dua-pelaku-usaha-memenuhi:
  status: selesai
  jalur: 1-5 7-9
  keputusan:
    ketersediaan-pelaku-usaha: tersedia

tidak-ada-pelaku-usaha-yang-memenuhi:
  status: selesai
  jalur: 1-9
  keputusan:
    ketersediaan-pelaku-usaha: tidak-tersedia

hasil-evaluasi-pelaku-usaha-ditunggu:
  status: menunggu
  menunggu: jumlah_pelaku_usaha_memenuhi
  jalur: 1-5

naskah-usulan-perbaikan-rup:
  status: selesai
  jalur: 1-9
  keputusan:
    ketersediaan-pelaku-usaha: tidak-tersedia
