# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/uji-aturan.md

metode-sesuai-tanpa-prosedur:
  status: kembali
  keputusan:
    kesesuaian-metode: sesuai
    cakupan-prosedur: tidak-dicakup
