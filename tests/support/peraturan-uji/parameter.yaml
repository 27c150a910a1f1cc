# The numbers, quoted in figures, in words, abbreviated, and not at all.

parameter:
  - id: kuorum_peserta
    judul: Kuorum peserta
    nilai: 3
    tipe: jumlah
    satuan: peserta
    minimum: 1
    kutipan: jika 3 atau lebih dievaluasi
  - id: kuorum_lulus
    judul: Kuorum peserta yang lulus
    nilai: 3
    tipe: jumlah
    satuan: peserta
    minimum: 1
    kutipan: jika peserta lulus tiga atau lebih ditetapkan
  - id: kuorum_penawaran
    judul: Kuorum penawaran
    nilai: 3
    tipe: jumlah
    satuan: penawaran
    minimum: 1
    kutipan: jika cukup dibuka
    dasar: tafsir
    anomali: [AN-34]
    penjelasan: Teks tidak menyebut angka.
  - id: ambang_pa_umum
    judul: Ambang PA untuk barang
    nilai: 100000000000
    tipe: rupiah
    satuan: rupiah
    kutipan: barang di atas 100 M
  - id: ambang_pa_konsultansi
    judul: Ambang PA untuk konsultansi
    nilai: 10000000000
    tipe: rupiah
    satuan: rupiah
    kutipan: konsultansi di atas 10 M
  - id: masa_audit_hari
    judul: Masa audit
    nilai: 30
    tipe: hari
    satuan: hari kalender
    minimum: 1
    kutipan: jika tidak, 30 hari
