# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

katalog-lengkap-berjaminan:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-5 7-9 11 kontrak-nasional/5-6 kontrak-nasional/8-11 kontrak-nasional/14-15 e-purchasing/12
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: ppk
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    katalog-ketersediaan: tersedia
    katalog-pembeli: ppk
    katalog-kesepakatan: sepakat
    katalog-penetap: pembeli
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-pesanan
    kontrak-pemeriksaan: sesuai
    kontrak-serah-terima: sekaligus
  dokumen: {hps: 1, surat-pesanan: 1, kontrak: 0, sppbj: 0, ba-pembayaran: 1}

katalog-lengkap-tanpa-hps:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-6 8-9 11 kontrak-nasional/5-6 kontrak-nasional/8-11 kontrak-nasional/14-15 e-purchasing/12
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    katalog-ketersediaan: tersedia
    katalog-pembeli: pejabat-pengadaan
    katalog-kesepakatan: sepakat
    katalog-penetap: pembeli
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-pesanan
    kontrak-pemeriksaan: sesuai
    kontrak-serah-terima: sekaligus
  dokumen: {hps: 0, survei-harga: 1}

katalog-diulang-2022:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-5 7-8 5 7-9 11 kontrak-nasional/5-6 kontrak-nasional/8-11 kontrak-nasional/14-15 e-purchasing/12
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: ppk
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    katalog-ketersediaan: tersedia
    katalog-pembeli: [ppk, ppk]
    katalog-kesepakatan: [tidak-sepakat, sepakat]
    katalog-penetap: pembeli
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-pesanan
    kontrak-pemeriksaan: sesuai
    kontrak-serah-terima: sekaligus
  dokumen: {hps: 0, surat-pesanan: 1}

katalog-tidak-tercantum-2020:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3 12
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    katalog-ketersediaan: tidak-tersedia
  dokumen: {surat-pesanan: 0}

katalog-tidak-tersedia:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3 12
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    katalog-ketersediaan: tidak-tersedia
  dokumen: {penilaian-katalog: 1}

katalog-dikecualikan:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3 12
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    katalog-ketersediaan: dikecualikan
  dokumen: {penilaian-katalog: 1}

katalog-ditetapkan-pa:
  status: menunggu
  menunggu: [anggaran_tersedia]
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-5 7-8 5 7-11 kontrak-nasional/5
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: ppk
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    katalog-ketersediaan: tersedia
    katalog-pembeli: [ppk, ppk]
    katalog-kesepakatan: [tidak-sepakat, sepakat]
    katalog-penetap: pa
  dokumen: {hps: 1}

katalog-jasa-lainnya-100-miliar:
  status: menunggu
  menunggu: anggaran_tersedia
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-5 7-9 11 kontrak-nasional/5
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: ppk
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    katalog-ketersediaan: tersedia
    katalog-pembeli: ppk
    katalog-kesepakatan: sepakat
    katalog-penetap: pembeli

katalog-konsultansi-di-atas-100-miliar:
  status: menunggu
  menunggu: anggaran_tersedia
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-5 7-9 11 kontrak-nasional/5
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: ppk
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    katalog-ketersediaan: tersedia
    katalog-pembeli: ppk
    katalog-kesepakatan: sepakat
    katalog-penetap: pembeli

katalog-barang-di-atas-100-miliar:
  status: menunggu
  menunggu: anggaran_tersedia
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-5 7-11 kontrak-nasional/5
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: ppk
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    katalog-ketersediaan: tersedia
    katalog-pembeli: ppk
    katalog-kesepakatan: sepakat
    katalog-penetap: pa

katalog-jasa-lainnya-di-atas-100-miliar:
  status: menunggu
  menunggu: anggaran_tersedia
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-5 7-11 kontrak-nasional/5
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: ppk
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    katalog-ketersediaan: tersedia
    katalog-pembeli: ppk
    katalog-kesepakatan: sepakat
    katalog-penetap: pa

katalog-oleh-pokja:
  status: menunggu
  menunggu: [anggaran_tersedia]
  jalur: 1-2 penentuan-metode/1-8 e-purchasing/3-5 6a 8-9 11 kontrak-nasional/5
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    katalog-ketersediaan: tersedia
    katalog-pembeli: pokja
    katalog-kesepakatan: sepakat
    katalog-penetap: pembeli
