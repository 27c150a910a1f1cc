# Perbup Balangan 21/2020: dokumen yang disebut tabel, dengan nama yang dipakai teks.
# templat: true bagi dokumen yang dibuatkan templat Word.

dokumen:
  - id: renja
    judul: Rencana Kerja (Renja) perangkat daerah
    jenis: dokumen rencana

  - id: rka
    judul: Rencana Kerja dan Anggaran (RKA)
    jenis: dokumen rencana

  - id: dpa
    judul: Dokumen Pelaksanaan Anggaran (DPA) / pagu
    jenis: dokumen rencana

  - id: database-bmd
    judul: Database barang milik daerah
    jenis: daftar

  - id: rencana-kebutuhan
    judul: Rencana kebutuhan SKPD
    jenis: daftar

  - id: sk-ppk
    judul: SK Penunjukan/Penetapan PPK
    jenis: surat keputusan

  - id: surat-permohonan-asistensi
    judul: Surat permohonan asistensi perencanaan pengadaan
    jenis: surat

  - id: surat-tugas-jf
    judul: Surat penunjukan/tugas Pengelola Pengadaan (Jabfung PPBJ) untuk asistensi
    singkat: Surat tugas asistensi
    jenis: surat perintah
    templat: true

  - id: identifikasi-kebutuhan
    judul: Daftar identifikasi kebutuhan barang/jasa (kodefikasi dan kategorisasi)
    jenis: daftar

  - id: penetapan-barang-jasa
    judul: Dokumen penetapan barang/jasa
    jenis: surat keputusan

  - id: spek-kak
    judul: Spesifikasi teknis / KAK (draf dan penetapan)
    jenis: dokumen teknis

  - id: rab
    judul: RAB / perkiraan biaya
    jenis: dokumen teknis

  - id: jadwal-pengadaan
    judul: Rencana jadwal pengadaan / waktu penggunaan barang
    jenis: daftar

  - id: daftar-paket
    judul: Daftar paket PBJ
    jenis: daftar

  - id: rup
    judul: Rencana Umum Pengadaan (RUP) diumumkan di SIRUP
    jenis: undangan/pengumuman

  - id: laporan-reviu-spek-rab
    judul: Laporan hasil reviu spesifikasi teknis/KAK dan RAB
    singkat: Reviu spesifikasi/KAK dan RAB
    jenis: laporan
    templat: true

  - id: persetujuan-spek-rab
    judul: Surat persetujuan PA/KPA atas spek/KAK dan RAB
    jenis: surat

  - id: permintaan-pendampingan
    judul: Surat permintaan pendampingan persiapan pengadaan
    jenis: surat

  - id: surat-tugas-pendampingan
    judul: Surat tugas pendampingan penyusunan HPS dan rancangan kontrak
    jenis: surat perintah
    templat: true

  - id: laporan-pendampingan
    judul: Laporan/berita acara pendampingan
    jenis: laporan

  - id: hps
    judul: Harga Perkiraan Sendiri (draf dan penetapan)
    singkat: Harga Perkiraan Sendiri (HPS)
    jenis: dokumen teknis
    templat: true

  - id: rancangan-kontrak
    judul: Rancangan kontrak (draf, penetapan, final)
    jenis: kontrak

  - id: dok-persiapan-pengadaan
    judul: "Dokumen persiapan pengadaan (bundel: KAK/spek, HPS, rancangan kontrak) dan lembar penetapannya"
    singkat: Dokumen persiapan pengadaan
    jenis: surat keputusan
    templat: true

  - id: permohonan-pemilihan
    judul: Surat permohonan pelaksanaan pemilihan penyedia
    singkat: Permohonan pemilihan penyedia
    jenis: surat
    templat: true

  - id: sk-pokja
    judul: Surat penetapan / SK Pokja Pemilihan dan surat tugas paket
    singkat: SK dan surat tugas Pokja
    jenis: surat keputusan
    templat: true

  - id: ba-reviu-dpp
    judul: Berita acara reviu dokumen persiapan pengadaan
    singkat: BA reviu dokumen persiapan
    jenis: berita acara
    templat: true

  - id: perbaikan-dpp
    judul: Surat penyampaian perbaikan dokumen persiapan pengadaan
    jenis: surat

  - id: penetapan-metode
    judul: Berita acara/penetapan metode pemilihan, kualifikasi, evaluasi dan penyampaian penawaran
    singkat: Penetapan metode pemilihan
    jenis: berita acara
    templat: true

  - id: jadwal-pemilihan
    judul: Jadwal pemilihan
    jenis: daftar
    templat: true

  - id: dok-pemilihan
    judul: Dokumen Pemilihan (model LKPP)
    jenis: dokumen teknis

  - id: pengumuman-prakualifikasi
    judul: Undangan/pengumuman prakualifikasi
    jenis: undangan/pengumuman
    templat: true

  - id: dok-kualifikasi
    judul: Dokumen Kualifikasi
    jenis: dokumen teknis

  - id: isian-kualifikasi
    judul: Formulir/dokumen isian kualifikasi dan izin usaha peserta
    jenis: formulir

  - id: ba-penjelasan-kualifikasi
    judul: Berita acara hasil penjelasan kualifikasi
    jenis: berita acara

  - id: ba-evaluasi-kualifikasi
    judul: Berita acara evaluasi dokumen kualifikasi
    jenis: berita acara
    templat: true

  - id: daftar-peserta-evaluasi
    judul: Daftar peserta hasil evaluasi
    jenis: daftar

  - id: ba-pembuktian
    judul: Berita acara hasil pembuktian kualifikasi
    jenis: berita acara
    templat: true

  - id: ba-penetapan-kualifikasi
    judul: Berita acara penetapan hasil kualifikasi (daftar peserta/daftar pendek)
    jenis: berita acara
    templat: true

  - id: laporan-prakualifikasi-gagal
    judul: Laporan kegagalan prakualifikasi
    jenis: laporan
    templat: true

  - id: pengumuman-kualifikasi
    judul: Pengumuman hasil kualifikasi
    jenis: undangan/pengumuman
    templat: true

  - id: pengumuman-tender
    judul: Undangan/pengumuman tender/seleksi
    singkat: Pengumuman tender/seleksi
    jenis: undangan/pengumuman
    templat: true

  - id: bapp
    judul: Berita acara pemberian penjelasan (BAPP)
    singkat: BA pemberian penjelasan (BAPP)
    jenis: berita acara
    templat: true

  - id: usulan-perubahan
    judul: Usulan dan isi perubahan dokumen pemilihan / materi adendum
    singkat: Usulan perubahan dokumen pemilihan
    jenis: surat
    templat: true

  - id: keputusan-ppk-perubahan
    judul: Keputusan PPK atas usulan perubahan
    jenis: surat

  - id: adendum
    judul: Adendum Dokumen Pemilihan / BA hasil adendum
    singkat: Adendum dokumen pemilihan
    jenis: berita acara
    templat: true

  - id: dok-penawaran
    judul: Dokumen penawaran
    jenis: formulir

  - id: ba-evaluasi
    judul: Berita acara hasil evaluasi penawaran (dan dokumen evaluasi)
    singkat: BA evaluasi penawaran
    jenis: berita acara
    templat: true

  - id: daftar-calon-pemenang
    judul: Daftar calon pemenang
    jenis: daftar

  - id: ba-penetapan-pemenang
    judul: Berita acara/surat penetapan pemenang
    singkat: Penetapan pemenang
    jenis: berita acara
    templat: true

  - id: bahp
    judul: Berita acara hasil pemilihan (BAHP)
    singkat: BA hasil pemilihan (BAHP)
    jenis: berita acara
    templat: true

  - id: ba-klarifikasi-negosiasi
    judul: Berita acara klarifikasi/negosiasi teknis dan harga
    singkat: BA klarifikasi dan negosiasi
    jenis: berita acara
    templat: true

  - id: pengumuman-pemenang
    judul: Pengumuman pemenang
    jenis: undangan/pengumuman
    templat: true

  - id: surat-sanggah
    judul: Surat sanggah peserta
    jenis: surat

  - id: laporan-hasil-pemilihan
    judul: Laporan hasil pemilihan penyedia (LHP)
    jenis: laporan
    templat: true

  - id: tembusan-hasil
    judul: Surat penyampaian hasil pemilihan (tembusan Kepala UKPBJ)
    jenis: surat
    templat: true

  - id: keputusan-reviu-hasil
    judul: Keputusan persetujuan/penolakan atas hasil pemilihan
    jenis: surat
    templat: true

  - id: bukti-dukung
    judul: Bukti dukung penolakan
    jenis: daftar

  - id: ba-pembahasan-perselisihan
    judul: Berita acara pembahasan perselisihan hasil pemilihan
    jenis: berita acara
    templat: true

  - id: keputusan-pa
    judul: Keputusan PA/KPA atas perselisihan
    jenis: surat keputusan
    templat: true

  - id: sppbj
    judul: Surat Penunjukan Penyedia Barang/Jasa (SPPBJ)
    jenis: surat
    templat: true

  - id: cek-anggaran
    judul: Lembar pengecekan ketersediaan anggaran (DPA)
    jenis: checklist

  - id: laporan-tak-tersedia
    judul: Laporan ketidaktersediaan anggaran
    jenis: laporan

  - id: pembatalan-tender
    judul: Surat pembatalan tender/seleksi
    jenis: surat keputusan

  - id: jaminan
    judul: Surat jaminan (pelaksanaan/uang muka/pemeliharaan)
    jenis: surat

  - id: kontrak
    judul: Kontrak / surat perjanjian
    singkat: Kontrak
    jenis: kontrak

  - id: spmk
    judul: Surat Perintah Mulai Kerja (SPMK)
    jenis: surat perintah
    templat: true

  - id: spp
    judul: Surat Perintah Pengiriman (SPP)
    jenis: surat perintah
    templat: true

  - id: laporan-pelaksanaan
    judul: Laporan hasil pelaksanaan kontrak / pekerjaan / pengiriman
    jenis: laporan

  - id: permohonan-serah-terima
    judul: Surat pengajuan serah terima hasil pekerjaan
    jenis: surat

  - id: ba-pemeriksaan-hasil
    judul: Laporan/BA pemeriksaan hasil pekerjaan/barang
    singkat: BA pemeriksaan
    jenis: berita acara
    templat: true

  - id: bast
    judul: Berita Acara Serah Terima (BAST)
    jenis: berita acara
    templat: true

  - id: penyerahan-ke-pa
    judul: Surat/BA penyerahan barang/jasa ke PA/KPA dan penerusan ke PjPHP/PPHP
    singkat: Penyerahan kepada PA/KPA
    jenis: surat

  - id: sp-pemeriksaan-administratif
    judul: Surat perintah pemeriksaan administratif kepada PjPHP/PPHP
    jenis: surat perintah

  - id: hasil-periksa-administratif
    judul: Hasil pemeriksaan administratif (lembar kerja)
    jenis: checklist
    templat: true

  - id: sp-perbaikan-administrasi
    judul: Surat perintah PA/KPA untuk perbaikan administrasi
    jenis: surat perintah

  - id: perbaikan-administrasi
    judul: Perbaikan administrasi serah terima
    jenis: surat

  - id: ba-periksa-administratif
    judul: Berita acara hasil pemeriksaan administratif
    jenis: berita acara
    templat: true

  - id: info-kebutuhan
    judul: Informasi barang/jasa dan kualifikasi penyedia yang dibutuhkan
    jenis: daftar

  - id: data-penyedia
    judul: Data/kertas kerja analisa penyedia (SPSE, SIKAP, pasar)
    jenis: daftar

  - id: daftar-pelaku-usaha
    judul: Daftar/usulan daftar pelaku usaha terkualifikasi
    jenis: daftar

  - id: laporan-analisa-penyedia
    judul: Laporan hasil analisa ketersediaan penyedia
    jenis: laporan
    templat: true

  - id: usulan-perbaikan-rup
    judul: Usulan perbaikan RUP/dokumen perencanaan
    jenis: surat

  - id: dokumentasi-analisa
    judul: Dokumentasi hasil analisa
    jenis: daftar

  - id: ba-rencana-aksi
    judul: Berita acara pembahasan rencana aksi perbaikan / usulan program perbaikan
    jenis: berita acara
    templat: true

  - id: bahan-kinerja
    judul: Bahan perencanaan kinerja (arahan, rencana/realisasi tahun lalu, data paket, SOP)
    jenis: dokumen rencana

  - id: rencana-kinerja
    judul: Dokumen perencanaan dan target kinerja (tujuan, area strategis, indikator, baseline, rencana aksi)
    jenis: dokumen rencana

  - id: template-kinerja
    judul: Template data kinerja
    jenis: formulir

  - id: persetujuan-kinerja
    judul: Persetujuan rencana/target atau rekomendasi perbaikan
    jenis: surat

  - id: surat-edaran-kinerja
    judul: Surat edaran implementasi pengelolaan kinerja
    jenis: surat
    templat: true

  - id: undangan-sosialisasi
    judul: Undangan sosialisasi dan daftar undangan OPD
    jenis: undangan/pengumuman
    templat: true

  - id: materi-presentasi
    judul: Materi presentasi kinerja
    jenis: dokumen rencana

  - id: laporan-sosialisasi
    judul: Laporan sosialisasi
    jenis: laporan

  - id: peta-paket
    judul: Pemetaan paket per area strategis
    jenis: daftar

  - id: laporan-kinerja-paket
    judul: Laporan kinerja per paket
    jenis: laporan

  - id: kompilasi-kinerja
    judul: Kompilasi capaian, analisis dan rekomendasi
    jenis: laporan

  - id: laporan-kinerja
    judul: Laporan pencapaian kinerja (bulanan/triwulan/semester/tahunan) dan laporan akhir indikator
    jenis: laporan
    templat: true

  - id: register-risiko
    judul: Dokumen identifikasi/analisis risiko (register risiko)
    jenis: daftar
    templat: true

  - id: kriteria-risiko
    judul: Kriteria dampak/probabilitas dan risk tolerance
    jenis: daftar

  - id: rencana-penanganan
    judul: Rencana penanganan risiko
    jenis: dokumen rencana

  - id: laporan-risiko
    judul: Laporan pelaksanaan/pemantauan risiko
    jenis: laporan

  - id: laporan-konsolidasi-risiko
    judul: Laporan konsolidasi risiko dan catatan analisis
    jenis: laporan
    templat: true

  - id: disposisi-risiko
    judul: Disposisi hasil analisis/keputusan
    jenis: surat

  - id: pustaka-risiko
    judul: Pustaka risiko termutakhir
    jenis: daftar

  - id: surat-permintaan-data
    judul: Surat permintaan data pelaksanaan pemilihan (dan form laporan)
    jenis: surat
    templat: true

  - id: data-pemilihan
    judul: Data pelaksanaan pemilihan penyedia
    jenis: daftar

  - id: laporan-pelaksanaan-pemilihan
    judul: Laporan pelaksanaan pemilihan penyedia (draf, final, arsip)
    singkat: Laporan pelaksanaan pemilihan
    jenis: laporan
    templat: true

  - id: permohonan-akun-auditor
    judul: Surat permohonan pembuatan akun auditor
    jenis: surat

  - id: formulir-akun-auditor
    judul: Formulir permohonan pembuatan akun auditor
    jenis: formulir

  - id: surat-tugas-audit
    judul: Surat perintah/tugas pemeriksaan
    jenis: surat perintah

  - id: tanda-terima-surat
    judul: Tanda terima surat
    jenis: tanda terima
    templat: true

  - id: checklist-berkas-auditor
    judul: Checklist dan surat kekurangan berkas permohonan auditor
    jenis: checklist
    templat: true

  - id: surat-info-akun
    judul: Surat/e-mail informasi akun auditor
    jenis: surat
    templat: true

  - id: arsip-berkas
    judul: Arsip berkas (lembar/label arsip)
    jenis: daftar

  - id: berkas-penyedia
    judul: Berkas pendaftaran penyedia (KTP, NPWP, TDP/NIB, SIUP/SIUJK/izin, akta)
    jenis: formulir

  - id: hasil-daftar-hitam
    judul: List/hasil pengecekan daftar hitam dan surat pengembalian berkas
    singkat: Hasil pengecekan daftar hitam
    jenis: checklist
    templat: true

  - id: checklist-penyedia
    judul: Ceklist kelengkapan berkas pendaftaran penyedia
    jenis: checklist
    templat: true

  - id: tanda-terima-berkas
    judul: Tanda terima berkas penyedia
    jenis: tanda terima
    templat: true
