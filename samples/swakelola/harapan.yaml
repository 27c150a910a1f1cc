# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/uji-aturan.md

swakelola-belum-disepakati:
  status: kembali
  keputusan: {swakelola-kesepakatan: tanpa-kesepakatan}

swakelola-hasil-diperbaiki:
  status: selesai
  keputusan:
    swakelola-hasil: [diperbaiki, sesuai]

swakelola-tipe-i-lengkap:
  status: selesai
  keputusan: {swakelola-tipe: i, swakelola-bahan: e-purchasing}
  dokumen: {kontrak-swakelola: 0, pembayaran-swakelola: 1}

swakelola-tipe-ii-lengkap:
  status: selesai
  keputusan: {swakelola-tipe: ii, swakelola-bahan: e-purchasing}
  dokumen: {kontrak-swakelola: 1, pembayaran-swakelola: 1}

swakelola-tipe-iii-lengkap:
  status: selesai
  keputusan: {swakelola-tipe: iii, swakelola-bahan: menurut-kesiapan}
  dokumen: {kontrak-swakelola: 1, pembayaran-swakelola: 2}

swakelola-tipe-iv-lengkap:
  status: selesai
  keputusan: {swakelola-tipe: iv, swakelola-bahan: e-purchasing}
  dokumen: {kontrak-swakelola: 1, pembayaran-swakelola: 3}

swakelola-diperbaiki-2022:
  status: selesai
  jalur: 1-2 penentuan-metode/1-8 swakelola/3 swakelola/5-8 swakelola/10-12 swakelola/10-15
