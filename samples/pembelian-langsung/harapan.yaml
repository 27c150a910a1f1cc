# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

pembelian-lengkap-kuitansi:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 pembelian-langsung/3-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: kuitansi
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    pembelian-katalog: dikecualikan
  dokumen: {penilaian-katalog: 1, hps: 1, kuitansi: 1}

pembelian-lengkap-nota-toko:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 pembelian-langsung/3-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: bukti-pembelian
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    pembelian-katalog: tidak-wajib
  dokumen: {penilaian-katalog: 0, hps: 0, kuitansi: 1}

pembelian-jasa-2020:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 pembelian-langsung/3-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: kuitansi
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    pembelian-katalog: tidak-wajib
  dokumen: {hps: 1}

pembelian-strategis-2022:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 pembelian-langsung/3 8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: bukti-pembelian
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    pembelian-katalog: wajib
  dokumen: {nota-pesanan: 0}

pembelian-ada-di-katalog:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 pembelian-langsung/3 8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: bukti-pembelian
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    pembelian-katalog: wajib
  dokumen: {nota-pesanan: 0}
