# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

spk-lengkap-barang:
  status: selesai
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - pengadaan-langsung/3-6 8-11 13-15
    - kontrak-nasional/1-2 4-11 14-15
    - pengadaan-langsung/16
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    spk-katalog: tidak-wajib
    spk-reviu: lengkap
    spk-survei: dilakukan
    spk-hasil: disepakati
    spk-pembuktian: tidak-perlu
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: spk
    kontrak-perintah: spp
    kontrak-pemeriksaan: sesuai
    kontrak-serah-terima: sekaligus
  dokumen: {spk: 1, ba-pembuktian: 0, ba-pembayaran: 1}

spk-lengkap-konstruksi-diulang:
  status: selesai
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - pengadaan-langsung/3-6 8-12 9-11 13-15
    - kontrak-nasional/1-2 4-11 14-15
    - pengadaan-langsung/16
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: wajib
    spk-katalog: tidak-wajib
    spk-reviu: lengkap
    spk-survei: tidak-dilakukan
    spk-hasil: [tidak-sepakat, disepakati]
    spk-pembuktian: perlu
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: spk
    kontrak-perintah: spmk
    kontrak-pemeriksaan: sesuai
    kontrak-serah-terima: pertama
  dokumen: {undangan-langsung: 2, ba-hasil-langsung: 2, ba-pembuktian: 1, spk: 1}

spk-lengkap-konsultansi:
  status: selesai
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - pengadaan-langsung/3-6 8-11 13-15
    - kontrak-nasional/1-2 4-11 14-15
    - pengadaan-langsung/16
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    spk-katalog: tidak-wajib
    spk-reviu: lengkap
    spk-survei: tidak-dilakukan
    spk-hasil: disepakati
    spk-pembuktian: tidak-perlu
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: spk
    kontrak-perintah: spmk
    kontrak-pemeriksaan: sesuai
    kontrak-serah-terima: sekaligus
  dokumen: {spk: 1, spmk: 1}

spk-wajib-katalog:
  status: kembali
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - pengadaan-langsung/3 16
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    spk-katalog: wajib

spk-tiga-kali-gagal:
  status: menunggu
  menunggu: hasil_penawaran
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - pengadaan-langsung/3-7 6 8-12 9-12 9-12 9-11
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    spk-katalog: dikecualikan
    spk-reviu: [tidak-lengkap, lengkap]
    spk-survei: tidak-dilakukan
    spk-hasil: [tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]

spk-konstruksi-2022:
  status: menunggu
  menunggu: hasil_disetujui
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - pengadaan-langsung/3-6 8-11 13-15
    - kontrak-nasional/1-2
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    spk-katalog: tidak-wajib
    spk-reviu: lengkap
    spk-survei: tidak-dilakukan
    spk-hasil: disepakati
    spk-pembuktian: perlu

spk-strategis-2022:
  status: kembali
  jalur: 1-2 penentuan-metode/1-8 pengadaan-langsung/3 16
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    spk-katalog: wajib

naskah-rancangan-spk:
  status: menunggu
  menunggu: dokumen_lengkap
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - pengadaan-langsung/3-6
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    spk-katalog: tidak-wajib
