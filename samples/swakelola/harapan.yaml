# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

swakelola-belum-disepakati:
  status: kembali
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - swakelola/3-4 15
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: kontrak-swakelola
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    swakelola-tipe: ii
    swakelola-kesepakatan: tanpa-kesepakatan

swakelola-hasil-diperbaiki:
  status: selesai
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - swakelola/3-5 5a 6-8 10-12 10-15
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: kontrak-swakelola
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    swakelola-tipe: ii
    swakelola-kesepakatan: tanpa-kesepakatan
    swakelola-bahan: e-purchasing
    swakelola-dana: kemudian
    swakelola-kemajuan: [selesai, selesai]
    swakelola-hasil: [diperbaiki, sesuai]

swakelola-tipe-i-lengkap:
  status: selesai
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - swakelola/3 5 5a 6-8 10-15
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: tanpa-kontrak
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    swakelola-tipe: i
    swakelola-bahan: e-purchasing
    swakelola-dana: kemudian
    swakelola-kemajuan: selesai
    swakelola-hasil: sesuai
  dokumen: {kontrak-swakelola: 0, pembayaran-swakelola: 1}

swakelola-tipe-ii-lengkap:
  status: selesai
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - swakelola/3-5 5a 6-8 10-15
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: kontrak-swakelola
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    swakelola-tipe: ii
    swakelola-kesepakatan: disepakati
    swakelola-bahan: e-purchasing
    swakelola-dana: kemudian
    swakelola-kemajuan: selesai
    swakelola-hasil: sesuai
  dokumen: {kontrak-swakelola: 1, pembayaran-swakelola: 1}

swakelola-tipe-iii-lengkap:
  status: selesai
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - swakelola/3 5 5a 6-15
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: kontrak-swakelola
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    swakelola-tipe: iii
    swakelola-bahan: menurut-kesiapan
    swakelola-dana: dibayarkan
    swakelola-kemajuan: selesai
    swakelola-hasil: sesuai
  dokumen: {kontrak-swakelola: 1, pembayaran-swakelola: 2}

swakelola-tipe-iv-lengkap:
  status: selesai
  jalur:
    - 1-2
    - penentuan-metode/1-8
    - swakelola/3 5 5a 6-11 8-15
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: kontrak-swakelola
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    swakelola-tipe: iv
    swakelola-bahan: e-purchasing
    swakelola-dana: [dibayarkan, dibayarkan]
    swakelola-kemajuan: [berlanjut, selesai]
    swakelola-hasil: sesuai
  dokumen: {kontrak-swakelola: 1, pembayaran-swakelola: 3}

swakelola-diperbaiki-2022:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 swakelola/3 swakelola/5-8 swakelola/10-12 swakelola/10-15
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: tanpa-kontrak
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    swakelola-tipe: i
    swakelola-dana: kemudian
    swakelola-kemajuan: [selesai, selesai]
    swakelola-hasil: [diperbaiki, sesuai]

swakelola-setelah-peralihan:
  status: menunggu
  menunggu: dana_tahap_dibayarkan
  jalur: 1-2 penentuan-metode/1-8 swakelola/3 5 5a 6-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: kontrak-swakelola
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    swakelola-tipe: iii
    swakelola-bahan: e-purchasing

swakelola-akhir-peralihan:
  status: menunggu
  menunggu: dana_tahap_dibayarkan
  jalur: 1-2 penentuan-metode/1-8 swakelola/3 5 5a 6-8
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: penyelenggara-swakelola
    bentuk-kontrak: kontrak-swakelola
    kewajiban-hps: tidak-wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    swakelola-tipe: iv
    swakelola-bahan: menurut-kesiapan
