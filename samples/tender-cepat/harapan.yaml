# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

tender-cepat-lengkap:
  status: selesai
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - tender-cepat/3-5
    - persiapan-pengadaan/1-5 8-10
    - tender-cepat/6-10 12-17
    - kontrak-nasional/1-2 4-11 14-15
    - tender-cepat/19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: cukup
    cepat-verifikasi: lulus
    cepat-penetap: pokja
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spp
    kontrak-pemeriksaan: sesuai
    kontrak-serah-terima: sekaligus
  dokumen: {ba-pembayaran: 1, ba-evaluasi: 0}

tender-cepat-wajib-katalog:
  status: kembali
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - tender-cepat/3 19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: wajib

tender-cepat-belum-terkualifikasi:
  status: kembali
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - tender-cepat/3-4 19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: dikecualikan
    cepat-syarat: tidak-terpenuhi

tender-cepat-belum-rinci:
  status: kembali
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - tender-cepat/3-4 19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: tidak-terpenuhi

tender-cepat-satu-penawaran-2020:
  status: menunggu
  menunggu: [sebab_gagal_tender_cepat]
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - tender-cepat/3-5
    - persiapan-pengadaan/1-5 8-10
    - tender-cepat/6-10 12-13
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: cukup

tender-cepat-satu-penawaran:
  status: gagal
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - tender-cepat/3-5
    - persiapan-pengadaan/1-5 8-10
    - tender-cepat/6-11 18-19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: kurang
    cepat-perpanjangan: gagal

tender-cepat-tanpa-perpanjangan:
  status: gagal
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - tender-cepat/3-5
    - persiapan-pengadaan/1-5 8-10
    - tender-cepat/6-10 18-19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: gagal

tender-cepat-tidak-dihadiri:
  status: gagal
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - tender-cepat/3-5
    - persiapan-pengadaan/1-5 8-10
    - tender-cepat/6-13 18-19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: kurang
    cepat-perpanjangan: cukup
    cepat-verifikasi: gagal

tender-cepat-semua-gugur:
  status: gagal
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - tender-cepat/3-5
    - persiapan-pengadaan/1-5 8-10
    - tender-cepat/6-10 12-13 18-19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: cukup
    cepat-verifikasi: gagal

tender-cepat-kkn-pokja:
  status: gagal
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - tender-cepat/3-5
    - persiapan-pengadaan/1-5 8-10
    - tender-cepat/6-10 12-13 19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: cukup
    cepat-verifikasi: gagal-oleh-pa-kpa

tender-cepat-ditetapkan-pa:
  status: menunggu
  menunggu: [hasil_disetujui]
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - tender-cepat/3-5
    - persiapan-pengadaan/1-5 8-10
    - tender-cepat/6-10 12-17
    - kontrak-nasional/1-2
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: cukup
    cepat-verifikasi: lulus
    cepat-penetap: pa

tender-cepat-strategis-2022:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 tender-cepat/3 19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    cepat-katalog: wajib

tender-cepat-tanpa-penawaran:
  status: gagal
  jalur: 1-2 penentuan-metode/1-8 tender-cepat/3-5 persiapan-pengadaan/1-5 8-10 tender-cepat/6-11 18-19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: kurang
    cepat-perpanjangan: gagal

tender-cepat-konstruksi-100-miliar:
  status: menunggu
  menunggu: hasil_disetujui
  jalur: 1-2 penentuan-metode/1-8 tender-cepat/3-5 persiapan-pengadaan/1-5 8-10 tender-cepat/6-10 12-17 kontrak-nasional/1-2
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: cukup
    cepat-verifikasi: lulus
    cepat-penetap: pokja

tender-cepat-kkn-peserta:
  status: gagal
  jalur: 1-2 penentuan-metode/1-8 tender-cepat/3-5 persiapan-pengadaan/1-5 8-10 tender-cepat/6-10 12-13 18-19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: cukup
    cepat-verifikasi: gagal

tender-cepat-persaingan-tidak-sehat:
  status: gagal
  jalur: 1-2 penentuan-metode/1-8 tender-cepat/3-5 persiapan-pengadaan/1-5 8-10 tender-cepat/6-10 12-13 18-19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: cukup
    cepat-verifikasi: gagal

tender-cepat-kesalahan-dokumen-pemilihan:
  status: gagal
  jalur: 1-2 penentuan-metode/1-8 tender-cepat/3-5 persiapan-pengadaan/1-5 8-10 tender-cepat/6-10 12-13 18-19
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: cukup
    cepat-verifikasi: gagal

tender-cepat-cukup-setelah-perpanjangan:
  status: menunggu
  menunggu: sebab_gagal_tender_cepat
  jalur: 1-2 penentuan-metode/1-8 tender-cepat/3-5 persiapan-pengadaan/1-5 8-10 tender-cepat/6-13
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    cepat-katalog: tidak-wajib
    cepat-syarat: terpenuhi
    persetujuan-spek-rab: disetujui
    pendampingan-hps: tidak-diperlukan
    cepat-penawaran: kurang
    cepat-perpanjangan: cukup
