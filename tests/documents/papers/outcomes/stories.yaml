# Where the search for each outcome starts, and what it may answer. A new outcome that the book cannot reach needs a line here.

# The day of a case under each law, and the rate of VAT on that day.
laws:
  perbup-balangan-21-2020: {name: Perbup 21/2020, day: 2020-06-02, vat: 10}
  perpres-16-2018: {name: Perpres 16/2018, day: 2020-06-02, vat: 10}
  perpres-12-2021: {name: Perpres 12/2021, day: 2022-06-06, vat: 11}
  perpres-46-2025: {name: Perpres 46/2025, day: 2025-06-02, vat: 11}
  peraturan-lkpp-3-2026: {name: Peraturan LKPP 3/2026, day: 2026-10-01, vat: 11}

# The most ordinary package of each SOP comes first.
stories:
  - {sop: perencanaan-pengadaan, kind: barang, ceiling: 2_000_000_000}
  - {sop: persiapan-pengadaan, kind: barang, ceiling: 2_000_000_000}
  - {sop: persiapan-pemilihan, kind: barang, ceiling: 2_000_000_000}
  - {sop: persiapan-pemilihan, kind: barang, ceiling: 150_000_000}
  - {sop: prakualifikasi, kind: barang, ceiling: 2_000_000_000}
  - {sop: tender-seleksi, kind: barang, ceiling: 2_000_000_000}
  - {sop: tender-seleksi, kind: barang, ceiling: 120_000_000_000}
  - {sop: tender-seleksi, kind: konstruksi, ceiling: 2_000_000_000}
  - {sop: tender-seleksi, kind: konsultansi, ceiling: 2_000_000_000}
  - {sop: pelaksanaan-kontrak, kind: barang, ceiling: 2_000_000_000}
  - {sop: pelaksanaan-kontrak, kind: konstruksi, ceiling: 2_000_000_000}
  - {sop: proses-utama, kind: konstruksi, ceiling: 800_000_000, law: peraturan-lkpp-3-2026, day: 2026-09-22}
  - {sop: analisa-pelaku-usaha, kind: barang, ceiling: 2_000_000_000}
  - {sop: pengelolaan-kinerja}
  - {sop: pengelolaan-risiko}
  - {sop: laporan-pemilihan}
  - {sop: registrasi-auditor, kind: barang, ceiling: 2_000_000_000}
  - {sop: registrasi-penyedia}
  - {sop: pembelian-langsung, method: pengadaan-langsung, kind: barang, ceiling: 25_000_000}
  - {sop: pembelian-langsung, method: pengadaan-langsung, kind: barang, ceiling: 5_000_000}
  - {sop: pengadaan-langsung, method: pengadaan-langsung, kind: barang, ceiling: 150_000_000}
  - {sop: pengadaan-langsung, method: pengadaan-langsung, kind: konstruksi, ceiling: 150_000_000}
  - {sop: pengadaan-langsung, method: pengadaan-langsung, kind: konsultansi, ceiling: 80_000_000}
  - {sop: pengadaan-langsung, method: pengadaan-langsung, kind: konsultansi, ceiling: 10_000_000}
  - {sop: e-purchasing, method: e-purchasing, kind: barang, ceiling: 2_000_000_000}
  - {sop: e-purchasing, method: e-purchasing, kind: barang, ceiling: 150_000_000}
  - {sop: e-purchasing, method: e-purchasing, kind: barang, ceiling: 120_000_000_000}
  - {sop: e-purchasing, method: e-purchasing, kind: barang, ceiling: 2_000_000_000, buyer: pokja}
  - {sop: e-purchasing, method: e-purchasing, kind: jasa-lainnya, ceiling: 2_000_000_000}
  - {sop: penunjukan-langsung, method: penunjukan-langsung, kind: barang, ceiling: 2_000_000_000}
  - {sop: penunjukan-langsung, method: penunjukan-langsung, kind: barang, ceiling: 120_000_000_000}
  - {sop: penunjukan-langsung, method: penunjukan-langsung, kind: konsultansi, ceiling: 2_000_000_000}
  - {sop: tender-cepat, method: tender-cepat, kind: barang, ceiling: 2_000_000_000}
  - {sop: tender-cepat, method: tender-cepat, kind: barang, ceiling: 120_000_000_000}
  - {sop: tender-cepat, method: tender-cepat, kind: konstruksi, ceiling: 20_000_000_000}
  - {sop: swakelola, method: swakelola, kind: konstruksi, ceiling: 150_000_000}
  # Peraturan LKPP 3/2026 inherits a branch for days before it came into force.
  - {sop: swakelola, method: swakelola, kind: konstruksi, ceiling: 150_000_000, law: peraturan-lkpp-3-2026, day: 2025-06-02}
  - {sop: penentuan-metode, method: tender-cepat, kind: konsultansi, ceiling: 2_000_000_000}
  - {sop: penentuan-metode, method: lainnya, kind: barang, ceiling: 2_000_000_000}
  - {sop: metode-tanpa-prosedur, method: tender-cepat, kind: barang, ceiling: 2_000_000_000}

# The ordinary answer comes first. A choice that is not listed takes its values in their declared order; a yes-or-no
# question that is not listed is ordinarily answered yes. A date is given in days after that of the case.
# A date that is not listed is the day of the case; if it is optional, it is ordinarily left out.
answers:
  ada_sanggah: [false, true]
  aset_dikuasai_pengguna: [false, true]
  jumlah_lulus: [3, 2, 1, 0]
  jumlah_pelaku_usaha_memenuhi: [1, 0]
  jumlah_penawaran: [5, 2, 1, 0]
  jumlah_penawaran_perpanjangan: [3, 2, 1, 0]
  jumlah_peserta: [3, 2, 0]
  jumlah_peserta_perpanjangan: [3, 2, 0]
  kebutuhan_strategis: [false, true]
  kriteria_penunjukan: [satu-pelaku-usaha, pemilihan-ulang-gagal, permintaan-berulang, tidak-ada]
  masa_audit_selesai: [null, 45]
  masuk_daftar_hitam: [false, true]
  metode_kualifikasi: [pascakualifikasi, prakualifikasi]
  pa_merangkap_ppk: [false, true]
  pemilik_manfaat_sama: [false, true]
  penawaran_lulus: [lainnya, hanya-satu, dua-harga-terendah]
  perlu_asistensi: [false, true]
  perlu_pendampingan: [false, true]
  permintaan_berulang_ke: [1, 3]
  perubahan_dokumen: [[], [lainnya], [kak-spesifikasi]]
  prakualifikasi_ulang: [false, true]
  sanggah_diterima: [false, true]
  tanggal_pengumuman: [0, 32]
  tender_ulang: [false, true]
  terdaftar_lpse_lain: [false, true]
  hasil_rapat: [indikator-selesai, rekomendasi-disetujui, lanjut-tanpa-perbaikan]
  keputusan_eskalasi: [ditolerir, penanganan-lanjutan]
  tindak_lanjut_risiko: [ditolerir, lanjut, eskalasi]

# What is ordinary in one SOP only.
answers_in:
  e-purchasing: {katalog_elektronik: [tersedia, tidak-tersedia, tersedia-tetapi-dikecualikan]}

# An answer that is true only after these earlier ones, though the rules would take it after any.
needs:
  dua-harga-terendah: {jumlah_penawaran: 2}
  data-tidak-dapat-diunduh: {jumlah_lulus: 0}

# By decision: the fact whose every value gives the same outcome other words.
causes:
  pernyataan-gagal: sebab_gagal
  cepat-verifikasi: sebab_gagal_tender_cepat
  tindak-lanjut-prakualifikasi: sebab_prakualifikasi_gagal
  sanggah-banding: sanggah_banding

# After this cause of failure a row still makes these papers, but they are false: nobody can issue them, and the book leaves them out.
ruled_out:
  penawaran-tidak-dapat-diunduh: [ba-evaluasi]
