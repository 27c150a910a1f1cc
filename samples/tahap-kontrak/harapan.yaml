# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

tahap-pesanan-tanpa-anggaran:
  status: dibatalkan
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/5 15 tahap-kontrak/4
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-anggaran: tidak-tersedia

tahap-spk-sampai-pembayaran:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-11 14-15 tahap-kontrak/4
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: spk
    kontrak-perintah: spp
    kontrak-pemeriksaan: sesuai
    kontrak-serah-terima: sekaligus

tahap-hasil-ditolak:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-3 15 tahap-kontrak/4
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: ditolak
    kontrak-perselisihan: diulang

tahap-konstruksi-diperbaiki:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-9 8-11 14-15 tahap-kontrak/4
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    kontrak-reviu: ditolak
    kontrak-perselisihan: diterima
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spmk
    kontrak-pemeriksaan: [tidak-sesuai, sesuai]
    kontrak-serah-terima: pertama

tahap-perjanjian-dipilih:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-12 12a 12 13-15 tahap-kontrak/4
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spp
    kontrak-pemeriksaan: sesuai
    kontrak-serah-terima: sekaligus
    kontrak-administrasi: [tidak-sesuai, sesuai]

tahap-konsultansi-150-juta-memilih-perjanjian:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spmk

tahap-pesanan-konstruksi-200-juta-memilih-perjanjian:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/5-6 8-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: surat-pesanan
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-pesanan

tahap-konstruksi-10-juta-memilih-perjanjian:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spmk

tahap-konsultansi-150-juta:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spmk

tahap-konsultansi-10-juta-memilih-perjanjian:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spmk

tahap-konstruksi-11-miliar-memilih-perjanjian:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spmk

tahap-jasa-lainnya-200-juta-memilih-perjanjian:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spmk

tahap-konstruksi-200-juta:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: spk
    kontrak-perintah: spmk

tahap-jasa-lainnya-10-juta:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: bukti-pembelian
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: spk
    kontrak-perintah: spmk

tahap-jasa-lainnya-300-juta-memilih-perjanjian:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: surat-perjanjian
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spmk

tahap-konsultansi-100-juta:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: spk
    kontrak-perintah: spmk

tahap-barang-200-juta:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: spk
    kontrak-perintah: spp

tahap-konstruksi-400-juta:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pokja
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: spk
    kontrak-perintah: spmk

tahap-konsultansi-100-juta-memilih-perjanjian:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-9
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: surat-perjanjian
    kontrak-perintah: spmk
