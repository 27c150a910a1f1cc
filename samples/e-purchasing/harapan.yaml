# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/uji-aturan.md

katalog-lengkap-berjaminan:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-5 7-9 11 kontrak-nasional/5-6 kontrak-nasional/8-11 kontrak-nasional/14-15 e-purchasing/12
  keputusan: {katalog-pembeli: ppk, kewajiban-jaminan-pelaksanaan: wajib}
  dokumen: {hps: 1, surat-pesanan: 1, kontrak: 0, sppbj: 0, ba-pembayaran: 1}

katalog-lengkap-tanpa-hps:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-6 8-9 11 kontrak-nasional/5-6 kontrak-nasional/8-11 kontrak-nasional/14-15 e-purchasing/12
  keputusan: {katalog-pembeli: pejabat-pengadaan}
  dokumen: {hps: 0, survei-harga: 1}

katalog-diulang-2022:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-5 7-8 5 7-9 11 kontrak-nasional/5-6 kontrak-nasional/8-11 kontrak-nasional/14-15 e-purchasing/12
  keputusan: {katalog-kesepakatan: [tidak-sepakat, sepakat], kewajiban-jaminan-pelaksanaan: tidak-wajib}
  dokumen: {hps: 0, surat-pesanan: 1}

katalog-tidak-tercantum-2020:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3 12
  keputusan: {katalog-ketersediaan: tidak-tersedia}
  dokumen: {surat-pesanan: 0}

katalog-tidak-tersedia:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3 12
  keputusan: {katalog-ketersediaan: tidak-tersedia}
  dokumen: {penilaian-katalog: 1}

katalog-dikecualikan:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3 12
  keputusan: {katalog-ketersediaan: dikecualikan}
  dokumen: {penilaian-katalog: 1}

katalog-ditetapkan-pa:
  status: menunggu
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-5 7-8 5 7-11 kontrak-nasional/5
  keputusan: {katalog-penetap: pa}
  dokumen: {hps: 1}
