# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

laporan-langsung-disahkan:
  status: selesai
  jalur: 1-5
  keputusan:
    pengesahan-laporan: disetujui

laporan-dikembalikan-lalu-disahkan:
  status: selesai
  jalur: 1-4 3-5
  keputusan:
    pengesahan-laporan: [dikembalikan, disetujui]

laporan-dikembalikan-koreksi-ditunggu:
  status: menunggu
  menunggu: laporan_disetujui
  jalur: 1-4 3-4
  keputusan:
    pengesahan-laporan: dikembalikan
