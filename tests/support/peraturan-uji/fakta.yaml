# The facts. No row reads `perlu_asistensi`, `sepakat` and `masuk_daftar_hitam`: tests spoil their declarations.

fakta:
  - {id: tanggal, judul: Tanggal kasus, tipe: tanggal, asal: kasus, pertanyaan: "Kapan kasus ini dimulai?"}
  - {id: paket.jenis, judul: Jenis, tipe: pilihan, nilai: [barang, konsultansi], asal: paket, pertanyaan: "Apa jenisnya?"}
  - id: paket.pagu
    judul: Pagu
    tipe: rupiah
    asal: paket
    pertanyaan: Berapa pagunya?
  - id: pemohon.npwp
    judul: NPWP pemohon
    tipe: teks
    asal: pemohon
    pertanyaan: Berapa NPWP pemohon?
  - id: perlu_asistensi
    judul: Asistensi diperlukan
    tipe: ya-tidak
    pertanyaan: Apakah asistensi diperlukan?
  - id: sepakat
    judul: Sepakat
    tipe: ya-tidak
    pertanyaan: Apakah para pihak sepakat?
  - id: metode_kualifikasi
    judul: Metode kualifikasi
    tipe: pilihan
    nilai: [prakualifikasi, pascakualifikasi]
    pertanyaan: Kapan kualifikasi dinilai?
  - {id: jumlah_peserta, judul: Jumlah peserta, tipe: jumlah, pertanyaan: "Berapa pesertanya?"}
  - {id: jumlah_peserta_perpanjangan, judul: Jumlah peserta kemudian, tipe: jumlah, pertanyaan: "Berapa pesertanya kini?"}
  - {id: jumlah_lulus, judul: Jumlah yang lulus, tipe: jumlah, pertanyaan: "Berapa yang lulus?"}
  - {id: jumlah_penawaran, judul: Jumlah penawaran, tipe: jumlah, pertanyaan: "Berapa penawarannya?"}
  - {id: ada_sanggah, judul: Ada sanggah, tipe: ya-tidak, pertanyaan: "Apakah ada sanggah?"}
  - {id: hasil_sesuai, judul: Hasil sesuai, tipe: ya-tidak, pertanyaan: "Apakah hasilnya sesuai?"}
  - {id: jumlah_pelaku_usaha_memenuhi, judul: Jumlah pelaku usaha, tipe: jumlah, pertanyaan: "Berapa yang memenuhi?"}
  - {id: laporan_disetujui, judul: Laporan disetujui, tipe: ya-tidak, pertanyaan: "Apakah laporan disetujui?"}
  - {id: sudah_pelatihan, judul: Sudah dilatih, tipe: ya-tidak, pertanyaan: "Apakah auditor sudah dilatih?"}
  - {id: masa_audit_selesai, judul: Akhir audit, tipe: tanggal, wajib: false, pertanyaan: "Kapan audit berakhir?"}
  - id: masuk_daftar_hitam
    judul: Masuk daftar hitam
    tipe: ya-tidak
    pertanyaan: Apakah pemohon masuk daftar hitam?
    turunan:
      jika: >-
        ada entri dalam daftar_hitam dengan (entri.npwp = pemohon.npwp dan tanggal antara entri.mulai dan
        entri.selesai)
      kutipan: Menerima permohonan

koleksi:
  - id: daftar_hitam
    judul: Daftar hitam
    kolom:
      - {id: npwp, tipe: teks}
      - {id: mulai, tipe: tanggal}
      - {id: selesai, tipe: tanggal}
