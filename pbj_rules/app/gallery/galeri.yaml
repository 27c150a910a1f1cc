# Skenario contoh di halaman. `kasus` dijawab sampai `tanya`, pertanyaan yang menentukan, dan dimulai hari ini; karena itu
# tidak memuat tanggal. `jawaban` adalah yang dibandingkan (bawaan: semua pilihannya). {hari: N} berarti N hari lagi.
# `hasil`: untuk setiap jawaban, kasus terisi dalam samples/mulai/ beserta keputusan dan naskah yang menyatakannya.
paket:
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD
  lokasi: Puskesmas Contoh, Paringin

kelompok:
  Keputusan:
    kuorum:
      judul: Kuorum tiga penawaran
      uraian: Batas pemasukan penawaran tender sudah lewat. Cukupkah penawarannya?
      tanya: jumlah_penawaran
      jawaban: [3, 2]
      hasil:
        - {judul: "Kuorum terpenuhi: berita acara evaluasi", kasus: kuorum-terpenuhi, keputusan: kuorum-penawaran, naskah: ba-evaluasi}
        - {judul: "Tetap kurang: berita acara tender gagal", kasus: kuorum-gagal, keputusan: kuorum-penawaran-perpanjangan, naskah: ba-tender-gagal}
      kasus:
        sop: tender-seleksi
        paket: {nama: Pengadaan Mobil Ambulans, jenis: barang, metode: tender, pagu: 2400000000, hps: 2352000000}
        fakta: {perubahan_dokumen: []}
    penetapan:
      judul: Pemenang ditetapkan Pokja atau PA/KPA
      uraian: Evaluasi tender konstruksi sudah selesai. Pagunya menentukan siapa yang menetapkan pemenang.
      tanya: paket.pagu
      jawaban: [100000000000, 120000000000]
      hasil:
        - {judul: Penetapan pemenang oleh Pokja, kasus: pemenang-oleh-pokja, keputusan: penetap-pemenang, naskah: ba-penetapan-pemenang}
        - {judul: Penetapan pemenang oleh PA/KPA, kasus: pemenang-oleh-pa, keputusan: penetap-pemenang, naskah: ba-penetapan-pemenang}
      kasus:
        sop: tender-seleksi
        paket: {nama: Pembangunan Gedung Rumah Sakit, jenis: konstruksi, metode: tender, hps: 99000000000}
        fakta: {perubahan_dokumen: [], jumlah_penawaran: 4}
    penetapan-konsultansi:
      judul: Pemenang jasa konsultansi
      uraian: Untuk jasa konsultansi, batas kewenangan Pokja lebih rendah.
      tanya: paket.pagu
      jawaban: [10000000000, 12000000000]
      kasus:
        sop: tender-seleksi
        paket: {nama: Perencanaan Gedung Rumah Sakit, jenis: konsultansi, metode: seleksi, hps: 9800000000}
        fakta: {perubahan_dokumen: [], jumlah_penawaran: 3}
    daftar-hitam:
      judul: Pemeriksaan daftar hitam
      uraian: Sebuah CV mendaftar di LPSE. Verifikator memeriksa daftar hitam.
      tanya: masuk_daftar_hitam
      hasil:
        - {judul: "Masuk daftar hitam: hasil pemeriksaannya", kasus: daftar-hitam-ditolak, keputusan: daftar-hitam, naskah: hasil-daftar-hitam}
        - {judul: "Tidak masuk: hasil pemeriksaannya", kasus: daftar-hitam-bersih, keputusan: daftar-hitam, naskah: hasil-daftar-hitam}
      kasus:
        sop: registrasi-penyedia
        penyedia:
          - {nama: CV Contoh Sembilan, npwp: "00.999.111.2-735.000", alamat: "Jalan Contoh Nomor 19, Paringin", wakil: {nama: Nama Wakil Sembilan, jabatan: Direktur}}
    masa-audit:
      judul: Masa audit 30 hari
      uraian: Auditor meminta akun. Surat tugasnya mungkin tidak menyebut kapan audit berakhir.
      tanya: masa_audit_selesai
      jawaban: [null, {hari: 14}]
      hasil:
        - {judul: Surat akun untuk 30 hari, kasus: audit-30-hari, keputusan: masa-audit, naskah: surat-info-akun}
        - {judul: Surat akun menurut surat tugas, kasus: audit-sesuai-surat-tugas, keputusan: masa-audit, naskah: surat-info-akun}
      kasus:
        sop: registrasi-auditor
        fakta: {berkas_lengkap: ya, sudah_pelatihan: ya}

  Metode:
    pembelian-langsung:
      judul: Pembelian kecil
      uraian: Kursi tunggu hendak dibeli di toko. Adakah di katalog elektronik?
      tanya: katalog_elektronik
      kasus:
        sop: proses-utama
        regulasi: berlaku
        paket: {nama: Pengadaan Kursi Tunggu, jenis: barang, metode: pengadaan-langsung, pagu: 22000000, hps: 21000000}
    pengadaan-langsung:
      judul: Pengadaan langsung dengan SPK
      uraian: Satu calon penyedia sudah menawar perbaikan atap. Bagaimana hasilnya?
      tanya: hasil_penawaran
      kasus:
        sop: proses-utama
        regulasi: berlaku
        paket: {nama: Perbaikan Atap Puskesmas, jenis: konstruksi, metode: pengadaan-langsung, pagu: 190000000, hps: 185000000}
        fakta: {katalog_elektronik: tidak-tersedia, dokumen_lengkap: ya, informasi_harga_tersedia: ya}
    e-purchasing:
      judul: E-purchasing
      uraian: Laptop sudah dipilih di katalog elektronik dan harganya disepakati. Pesanan menunggu anggarannya.
      tanya: anggaran_tersedia
      kasus:
        sop: proses-utama
        regulasi: berlaku
        paket: {nama: Pengadaan Laptop Sekretariat, jenis: barang, metode: e-purchasing, pagu: 35000000}
        fakta: {katalog_elektronik: tersedia, katalog_disepakati: ya}
    penunjukan-langsung:
      judul: Penunjukan langsung
      uraian: Modul laboratorium hanya dibuat pemegang paten, yang sudah menyampaikan penawarannya.
      tanya: hasil_penawaran
      kasus:
        sop: proses-utama
        regulasi: berlaku
        paket: {nama: Pengadaan Modul Alat Laboratorium, jenis: barang, metode: penunjukan-langsung, pagu: 890000000, hps: 888000000}
        fakta: {katalog_elektronik: tidak-tersedia, kriteria_penunjukan: hak-paten, dokumen_lengkap: ya}
    tender-cepat:
      judul: Tender cepat
      uraian: Spesifikasi genset sudah rinci, dan peserta hanya menawar harga.
      tanya: jumlah_penawaran
      jawaban: [3, 0]
      kasus:
        sop: proses-utama
        regulasi: berlaku
        paket: {nama: Pengadaan Genset Puskesmas, jenis: barang, metode: tender-cepat, pagu: 600000000, hps: 555000000}
        fakta: {katalog_elektronik: tidak-tersedia, pelaku_usaha_terkualifikasi: ya, spesifikasi_rinci: ya, spek_rab_disetujui: ya, perlu_pendampingan: tidak}
    tender:
      judul: Tender
      uraian: Pemenang tender jalan sudah diumumkan, dan masa sanggah berakhir.
      tanya: ada_sanggah
      kasus:
        sop: proses-utama
        paket: {nama: Peningkatan Jalan Masuk Puskesmas, jenis: konstruksi, metode: tender, pagu: 3500000000, hps: 3400000000}
        fakta: {perlu_asistensi: tidak, spek_rab_disetujui: ya, perlu_pendampingan: tidak, dokumen_lengkap: ya, metode_kualifikasi: pascakualifikasi, perubahan_dokumen: [], jumlah_penawaran: 4}
    seleksi:
      judul: Seleksi
      uraian: Pendaftaran prakualifikasi konsultan pengawas sudah ditutup.
      tanya: jumlah_peserta
      jawaban: [3, 2]
      kasus:
        sop: proses-utama
        paket: {nama: Pengawasan Pembangunan Puskesmas, jenis: konsultansi, metode: seleksi, pagu: 450000000, hps: 440000000}
        fakta: {perlu_asistensi: tidak, spek_rab_disetujui: ya, perlu_pendampingan: tidak, dokumen_lengkap: ya, metode_kualifikasi: prakualifikasi}
    swakelola:
      judul: Swakelola
      uraian: Pelatihan kader tidak diserahkan kepada penyedia. Siapa yang melaksanakannya?
      tanya: tipe_swakelola
      kasus:
        sop: proses-utama
        regulasi: berlaku
        paket: {nama: Pelatihan Kader Posyandu, jenis: jasa-lainnya, metode: swakelola, pagu: 150000000}
