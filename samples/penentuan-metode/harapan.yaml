# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

rencana-pengadaan-langsung-barang-10-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: bukti-pembelian
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-pengadaan-langsung-barang-50-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: kuitansi
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-pengadaan-langsung-jasa-lainnya-200-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-pengadaan-langsung-konstruksi-400-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib

rencana-pengadaan-langsung-konsultansi-100-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-pengadaan-langsung-barang-201-juta:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-sesuai

rencana-pengadaan-langsung-konstruksi-401-juta:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-sesuai

rencana-pengadaan-langsung-konsultansi-101-juta:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-sesuai

rencana-e-purchasing-konsultansi-100-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-e-purchasing-barang-201-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: ppk
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib

rencana-penunjukan-langsung-konstruksi-200-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-penunjukan-langsung-jasa-lainnya-201-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-penunjukan-langsung-konsultansi-100-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-penunjukan-langsung-konsultansi-101-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-tender-cepat-jasa-lainnya-500-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib

rencana-tender-konstruksi-10001-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: wajib
    kewajiban-jaminan-pelaksanaan: wajib

rencana-tender-konsultansi-500-juta:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-sesuai

rencana-seleksi-konsultansi-101-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-seleksi-konsultansi-100-juta:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-sesuai

rencana-seleksi-barang-500-juta:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-sesuai

rencana-swakelola-jasa-lainnya-30-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: tanpa-kontrak
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-swakelola-konsultansi-300-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: kontrak-swakelola
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-swakelola-jasa-lainnya-90-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: kontrak-swakelola
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-swakelola-konstruksi-150-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: kontrak-swakelola
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-lainnya-jasa-lainnya-60-juta:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-dicakup

rencana-e-purchasing-konsultansi-sebelum-2025:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-sesuai

rencana-e-purchasing-barang-sebelum-2025:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: ppk
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-pengadaan-langsung-konstruksi-200-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-tender-konstruksi-400-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib

rencana-penunjukan-jasa-aset-penyedia:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib

rencana-tender-jasa-aset-dikuasai:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-swakelola-barang-10-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: tanpa-kontrak
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-swakelola-jasa-lainnya-500-juta-aset-dikuasai:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: tanpa-kontrak
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-swakelola-jasa-lainnya-500-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: tanpa-kontrak
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-e-purchasing-jasa-lainnya-500-juta-aset-dikuasai:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: ppk
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-tender-konstruksi-10-miliar:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib

rencana-seleksi-konsultansi-10-juta:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-sesuai

rencana-tender-cepat-konsultansi-10-juta:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-sesuai

rencana-pengadaan-langsung-konstruksi-50-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-swakelola-konstruksi-11-miliar:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: tanpa-kontrak
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib

rencana-pengadaan-langsung-jasa-lainnya-500-juta:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-sesuai

rencana-pengadaan-langsung-konsultansi-500-juta:
  status: kembali
  jalur: 1-2 8
  keputusan:
    kesesuaian-metode: tidak-sesuai

rencana-e-purchasing-barang-10-juta:
  status: selesai
  jalur: 1-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
