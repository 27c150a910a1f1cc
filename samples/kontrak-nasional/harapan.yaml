# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

kontrak-di-atas-batas-metode:
  status: kembali
  jalur: tahap-kontrak/1-2 penentuan-metode/1-2 8 tahap-kontrak/4
  keputusan: {kesesuaian-metode: tidak-sesuai}
  peringatan: [kontrak-nasional]
