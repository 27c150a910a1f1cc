# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/uji-aturan.md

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
