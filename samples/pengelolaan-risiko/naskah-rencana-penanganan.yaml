# Rencana penanganan (baris 6) dibuat atas permintaan; risiko dan prioritasnya berasal dari register.
kasus: naskah-rencana-penanganan
sop: pengelolaan-risiko
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  risiko_perlu_ditangani: true
  tindak_lanjut_risiko: ditolerir

isian:
  register-risiko: # register yang sama pada baris 2, baris 3, dan baris 5
    - nomor: 027/42/REG-RISIKO/PBJ/IV/2020
      tanggal: 2020-04-02
      tahap: identifikasi
      unit: &unit Subbagian Pengelolaan Pengadaan
      penugasan: &penugasan "Paket pengadaan: Pembangunan Gedung Rawat Inap RSUD Contoh"
      periode: &periode Tahun Anggaran 2020
      risiko:
        - kode: R-POKJA-01
          kejadian: Jumlah penawaran kurang dari tiga
          penyebab: Syarat kualifikasi terlalu ketat
          dampak: Waktu pemasukan penawaran diperpanjang
        - kode: R-POKJA-02
          kejadian: Pembuktian kualifikasi tertunda
          penyebab: Wakil peserta tidak dapat hadir di Paringin
          dampak: Penetapan pemenang mundur dari jadwal
    - nomor: 027/44/REG-RISIKO/PBJ/IV/2020
      tanggal: 2020-04-03
      tahap: analisis
      unit: *unit
      penugasan: *penugasan
      periode: *periode
      kriteria: &kriteria skala 1 sampai dengan 5, nilai risiko adalah hasil kali keduanya
      risiko: &risiko
        - kode: R-POKJA-01
          kejadian: Jumlah penawaran kurang dari tiga
          penyebab: Syarat kualifikasi terlalu ketat
          dampak: Waktu pemasukan penawaran diperpanjang
          probabilitas: 4
          tingkat_dampak: 3
          nilai: 12
          pengendalian: Reviu dokumen persiapan pengadaan bersama PPK
          peringkat: 1
          prioritas: Tinggi
          analisis_penyebab: Syarat disusun tanpa analisa ketersediaan pelaku usaha
          respons: "Mengurangi risiko: syarat kualifikasi disesuaikan dengan hasil analisa"
        - kode: R-POKJA-02
          kejadian: Pembuktian kualifikasi tertunda
          penyebab: Wakil peserta tidak dapat hadir di Paringin
          dampak: Penetapan pemenang mundur dari jadwal
          probabilitas: 2
          tingkat_dampak: 3
          nilai: 6
          pengendalian: Undangan disampaikan tiga hari kerja sebelumnya
          peringkat: 2
          prioritas: Sedang
          analisis_penyebab: Pembuktian hanya dilaksanakan dengan tatap muka
          respons: "Mengurangi risiko: pembuktian dapat dilaksanakan melalui media daring"
    - nomor: 027/46/REG-RISIKO/PBJ/IV/2020
      tanggal: 2020-04-07
      unit: *unit
      penugasan: *penugasan
      periode: *periode
      kriteria: *kriteria
      risiko: *risiko
  rencana-penanganan:
    diminta: ya
    nomor: 027/48/RENC-RISIKO/PBJ/IV/2020
    tanggal: 2020-04-08
    risiko:
      - {kode: R-POKJA-01, tindakan: Menyesuaikan syarat kualifikasi dengan hasil analisa pasar, penanggung_jawab: Ketua Pokja, batas_waktu: 2020-04-24}
      - {kode: R-POKJA-02, tindakan: Menyiapkan pembuktian melalui media daring, penanggung_jawab: Sekretaris Pokja, batas_waktu: 2020-05-15}
  laporan-konsolidasi-risiko:
    nomor: 027/78/LAP-RISIKO/PBJ/VI/2020
    tanggal: 2020-06-22
    periode: Triwulan II Tahun 2020
    ringkasan: Kedua risiko telah ditangani sesuai dengan rencana dan nilainya turun di bawah batas toleransi.
    risiko:
      - kode: R-POKJA-01
        kejadian: Jumlah penawaran kurang dari tiga
        pemilik: Subbagian Pengelolaan Pengadaan
        nilai_semula: 12
        nilai_akhir: 4
        hasil: Lima penawaran masuk setelah syarat kualifikasi disesuaikan
        usul: ditolerir
        alasan: Nilai akhir di bawah batas toleransi
      - kode: R-POKJA-02
        kejadian: Pembuktian kualifikasi tertunda
        pemilik: Subbagian Pengelolaan Pengadaan
        nilai_semula: 6
        nilai_akhir: 3
        hasil: Pembuktian dua peserta dilaksanakan melalui media daring
        usul: ditolerir
        alasan: Nilai akhir di bawah batas toleransi
    catatan:
      - {uraian: penyesuaian syarat kualifikasi terbukti menambah jumlah penawaran}
      - {uraian: tata cara pembuktian melalui media daring perlu dicatat dalam pustaka risiko}
