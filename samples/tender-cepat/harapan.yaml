# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/uji-aturan.md

tender-cepat-lengkap:
  status: selesai
  keputusan: {cepat-penawaran: cukup, cepat-verifikasi: lulus, cepat-penetap: pokja}
  dokumen: {ba-pembayaran: 1, ba-evaluasi: 0}

tender-cepat-wajib-katalog:
  status: kembali
  keputusan: {cepat-katalog: wajib}

tender-cepat-belum-terkualifikasi:
  status: kembali
  keputusan: {cepat-syarat: tidak-terpenuhi}

tender-cepat-belum-rinci:
  status: kembali
  keputusan: {cepat-syarat: tidak-terpenuhi}

tender-cepat-satu-penawaran-2020:
  status: menunggu
  keputusan: {cepat-penawaran: cukup}

tender-cepat-satu-penawaran:
  status: gagal
  keputusan: {cepat-perpanjangan: gagal}

tender-cepat-tanpa-perpanjangan:
  status: gagal
  keputusan: {cepat-penawaran: gagal}

tender-cepat-tidak-dihadiri:
  status: gagal
  keputusan: {cepat-verifikasi: gagal}

tender-cepat-semua-gugur:
  status: gagal
  keputusan: {cepat-verifikasi: gagal}

tender-cepat-kkn-pokja:
  status: gagal
  keputusan: {cepat-verifikasi: gagal-oleh-pa-kpa}

tender-cepat-ditetapkan-pa:
  status: menunggu
  keputusan: {cepat-penetap: pa}
