# Nama resmi dan sebutan lain bagi suatu pilihan, untuk berkas kasus, halaman, API, dan tabel.
# Huruf besar, spasi, dan tanda baca tidak berpengaruh. Nama metode ada pada `ejaan` dalam fakta.yaml.

# Sebutan yang lebih khusus daripada pilihannya, dan tidak dicakup program. Ia tetap dibaca, dengan peringatan ini.
_tidak_dicakup:
  Pekerjaan Konstruksi Terintegrasi: >-
    pekerjaan terintegrasi, seperti rancang dan bangun, tidak dicakup program. Paket ini diputus dan dicetak sebagai pekerjaan
    konstruksi biasa; periksa sendiri aturannya

barang: [Pengadaan Barang]
konstruksi:
  - Pekerjaan Konstruksi
  - Pekerjaan Konstruksi Terintegrasi
  - Jasa Konstruksi
jasa-lainnya: [Jasa Lain, Pengadaan Jasa Lainnya]
konsultansi:
  - Jasa Konsultansi
  - Jasa Konsultasi
  - Jasa Konsultansi Konstruksi
  - Jasa Konsultansi Non Konstruksi
  - Jasa Konsultansi Badan Usaha
  - Jasa Konsultansi Badan Usaha Konstruksi
  - Jasa Konsultansi Badan Usaha Non Konstruksi
  - Jasa Konsultansi Perorangan
  - Jasa Konsultansi Perorangan Konstruksi
  - Jasa Konsultansi Perorangan Non Konstruksi

lumsum: [Lump Sum, Kontrak Lumsum, Kontrak Lump Sum]
harga satuan: [Kontrak Harga Satuan]
gabungan:
  - Gabungan Lumsum dan Harga Satuan
  - Gabungan Lump Sum dan Harga Satuan
  - Kontrak Gabungan Lumsum dan Harga Satuan
  - Lumsum dan Harga Satuan
waktu penugasan: [Kontrak Waktu Penugasan]
kontrak payung: [Payung]

surat perintah kerja: [SPK, Surat Perintah Kerja (SPK)]
spk: [Surat Perintah Kerja, Surat Perintah Kerja (SPK)]
kuitansi: [Kwitansi]

prakualifikasi: [Pra Kualifikasi]
pascakualifikasi: [Pasca Kualifikasi]

mikro: [Usaha Mikro]
kecil: [Usaha Kecil]
non-kecil: [Usaha Non Kecil]
