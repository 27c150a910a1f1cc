# yaml-language-server: $schema=../skema/rujukan.schema.json
# Perbup hanya mengatur tender dan seleksi. Paket dengan metode lain dijalankan dengan SOP hukum nasional yang
# `prosedur`-nya cocok, atau dengan `cadangan`.

rujukan:
  - id: metode-nasional
    sop: [proses-utama, persiapan-pengadaan, persiapan-pemilihan, prakualifikasi, tender-seleksi, pelaksanaan-kontrak]
    fakta: paket.metode
    nilai: [tender-cepat, pengadaan-langsung, penunjukan-langsung, e-purchasing, swakelola, lainnya]
    pesan: Perbup tidak mengatur prosedur metode `{nilai}`
    cadangan: metode-tanpa-prosedur
    # Kuorum nasional untuk tender tidak berlaku bagi paket yang `metode_pemilihan`-nya menyebut metode lain.
    tanpa_perbedaan: [prakualifikasi, tender-seleksi]
