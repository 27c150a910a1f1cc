# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

metode-sesuai-tanpa-prosedur:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 metode-tanpa-prosedur/3-4
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cakupan-prosedur: tidak-dicakup
