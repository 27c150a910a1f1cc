# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

penunjukan-lengkap-hak-paten:
  status: selesai
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10 12-16 19-22
    - kontrak-nasional/1-2 4-11 14-15
    - penunjukan-langsung/23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi
    penunjukan-reviu: lengkap
    penunjukan-kualifikasi: pascakualifikasi
    penunjukan-hasil: disepakati
    penunjukan-penetap: pelaksana
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spp
    kontrak-pemeriksaan: sesuai
    kontrak-serah-terima: sekaligus
  dokumen: {sk-pokja: 1, kontrak: 1, ba-pembayaran: 1}

penunjukan-wajib-katalog:
  status: kembali
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: wajib

penunjukan-tanpa-calon-lain:
  status: gagal
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-11 10 12-18 13-18 13-18 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: dikecualikan
    penunjukan-kriteria: terpenuhi
    penunjukan-reviu: [tidak-lengkap, lengkap]
    penunjukan-kualifikasi: pascakualifikasi
    penunjukan-hasil: [tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]
    penunjukan-calon-lain: [ada, ada, tidak-ada]

penunjukan-satu-pelaku-usaha:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-program-prioritas:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-kegiatan-mendadak:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-rahasia:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-kesatuan-konstruksi:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-benih-pupuk:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-prasarana-perumahan:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-pemilihan-ulang-gagal:
  status: menunggu
  menunggu: hasil_disetujui
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-5 7-10 12-16 19-22
    - kontrak-nasional/1-2
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi
    penunjukan-persetujuan: disetujui
    penunjukan-reviu: lengkap
    penunjukan-kualifikasi: pascakualifikasi
    penunjukan-hasil: disepakati
    penunjukan-penetap: pa

penunjukan-permintaan-berulang:
  status: menunggu
  menunggu: hasil_disetujui
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 6 6a 7-10 12-16 19-22
    - kontrak-nasional/1-2
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: permintaan-berulang
    penunjukan-berulang: boleh
    penunjukan-reviu: lengkap
    penunjukan-kualifikasi: pascakualifikasi
    penunjukan-hasil: disepakati
    penunjukan-penetap: pelaksana

penunjukan-satu-pelaku-usaha-konsultansi:
  status: menunggu
  menunggu: hasil_disetujui
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10 12-16 19-22
    - kontrak-nasional/1-2
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi
    penunjukan-reviu: lengkap
    penunjukan-kualifikasi: pascakualifikasi
    penunjukan-hasil: disepakati
    penunjukan-penetap: pa

penunjukan-program-prioritas-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-hak-cipta-konsultansi:
  status: menunggu
  menunggu: hasil_disetujui
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10 12-16 19-22
    - kontrak-nasional/1-2
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi
    penunjukan-reviu: lengkap
    penunjukan-kualifikasi: pascakualifikasi
    penunjukan-hasil: disepakati
    penunjukan-penetap: pelaksana

penunjukan-konsultan-hukum-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-kesatuan-konstruksi-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-permintaan-berulang-konsultansi:
  status: kembali
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 6 6a 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: permintaan-berulang
    penunjukan-berulang: tidak-boleh

penunjukan-pemilihan-ulang-gagal-konsultansi:
  status: kembali
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-5 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi
    penunjukan-persetujuan: tidak-disetujui

penunjukan-pemutusan-kontrak-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-rahasia-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-dewan-sengketa-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-berulang-kinerja-kurang:
  status: kembali
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 6 6a 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: permintaan-berulang
    penunjukan-berulang: tidak-boleh

penunjukan-satu-lulus-prakualifikasi:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-bukan-kriteria-barang:
  status: kembali
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: tidak-terpenuhi

penunjukan-bukan-kriteria-konsultansi:
  status: kembali
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: tidak-terpenuhi

penunjukan-dengan-prakualifikasi:
  status: menunggu
  menunggu: hasil_disetujui
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - penunjukan-langsung/3-4 6 6a 7-10 12-13 13a 14-16 19-22
    - kontrak-nasional/1-2
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: permintaan-berulang
    penunjukan-berulang: boleh
    penunjukan-reviu: lengkap
    penunjukan-kualifikasi: prakualifikasi
    penunjukan-hasil: disepakati
    penunjukan-penetap: pelaksana

penunjukan-strategis-2022:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: wajib

penunjukan-konstruksi-gagal:
  status: gagal
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 7-11 10 12-18 13-18 13-18 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi
    penunjukan-reviu: [tidak-lengkap, lengkap]
    penunjukan-kualifikasi: pascakualifikasi
    penunjukan-hasil: [tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]
    penunjukan-calon-lain: [ada, ada, tidak-ada]

penunjukan-benih-pupuk-konstruksi:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: tidak-terpenuhi

penunjukan-kegiatan-mendadak-konsultansi:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: tidak-terpenuhi

penunjukan-prasarana-perumahan-konsultansi:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: tidak-terpenuhi

penunjukan-jasa-lainnya-100-miliar:
  status: menunggu
  menunggu: hasil_disetujui
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 7-10 12-16 19-22 kontrak-nasional/1-2
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi
    penunjukan-reviu: lengkap
    penunjukan-kualifikasi: pascakualifikasi
    penunjukan-hasil: disepakati
    penunjukan-penetap: pelaksana

penunjukan-konsultansi-di-atas-100-miliar:
  status: menunggu
  menunggu: hasil_disetujui
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 7-10 12-16 19-22 kontrak-nasional/1-2
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi
    penunjukan-reviu: lengkap
    penunjukan-kualifikasi: pascakualifikasi
    penunjukan-hasil: disepakati
    penunjukan-penetap: pa

penunjukan-kesatuan-konstruksi-barang:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: tidak-terpenuhi

penunjukan-konsultan-hukum-barang:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: tidak-terpenuhi

penunjukan-benih-pupuk-jasa-lainnya:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-benih-pupuk-konsultansi:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: tidak-terpenuhi

penunjukan-dewan-sengketa-barang:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: tidak-terpenuhi

penunjukan-tanpa-kriteria-barang:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: tidak-terpenuhi

penunjukan-prakualifikasi-ulang-satu-lulus-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 7-10
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi

penunjukan-tanpa-kriteria-konsultansi:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 23
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: tidak-terpenuhi

penunjukan-calon-keempat:
  status: menunggu
  menunggu: hasil_penawaran
  jalur: 1-2 penentuan-metode/1-8 penunjukan-langsung/3-4 7-11 10 12-18 13-18 13-18 13-16
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    penunjukan-katalog: tidak-wajib
    penunjukan-kriteria: terpenuhi
    penunjukan-reviu: [tidak-lengkap, lengkap]
    penunjukan-kualifikasi: pascakualifikasi
    penunjukan-hasil: [tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]
    penunjukan-calon-lain: [ada, ada, ada]
