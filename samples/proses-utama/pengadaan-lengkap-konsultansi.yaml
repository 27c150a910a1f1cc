# Seleksi jasa konsultansi dari baris 1 sampai Selesai melalui semua SOP rinci, beserta data semua naskahnya.
# Dokumen persiapan sekali dikembalikan (persiapan-pemilihan/4 huruf b), KAK diubah dengan persetujuan PPK
# (tender-seleksi/4 dan 5), dan pagunya "di atas 10 M" sehingga pemenang ditetapkan PA (tender-seleksi/11).
kasus: pengadaan-lengkap-konsultansi
sop: proses-utama
regulasi: perbup-balangan-21-2020
tanggal: 2020-06-02

paket:
  kode_rup: "25100008"
  kode_tender: "7100008"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  konsultansi_konstruksi: true
  pagu: 12000000000
  hps: 11500000000
  perangkat_daerah: Dinas Kesehatan
  metode_pemilihan: Seleksi, prakualifikasi, kualitas dan biaya
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.26.05.5.2.3
  lokasi: RSUD, Jalan Contoh Nomor 5, Paringin
  kelompok_kerja: Kelompok Kerja Pemilihan 2

pejabat:
  pa:
    nama: Nama PA Contoh
    nip: "000000000000000101"
    pangkat: Pembina Utama Muda (IV/c)
    jabatan: Kepala Dinas Kesehatan selaku Pengguna Anggaran
    sk: Keputusan Bupati Nomor 188.45/1/Kum Tahun 2020 tanggal 2 Januari 2020
    alamat: Jalan Contoh Nomor 2, Paringin
    instansi: Dinas Kesehatan
  ppk:
    nama: Nama PPK Contoh
    nip: "000000000000000102"
    pangkat: Penata Tingkat I (III/d)
    jabatan: Pejabat Pembuat Komitmen Dinas Kesehatan
    sk: Keputusan Pengguna Anggaran Nomor 800/10/Dinkes/2020 tanggal 13 Januari 2020
    alamat: Jalan Contoh Nomor 2, Paringin
    instansi: Dinas Kesehatan
  pjphp_pphp:
    nama: Nama PjPHP Dinas Kesehatan Contoh
    nip: "000000000000000103"
    pangkat: Penata Muda Tingkat I (III/b)
    jabatan: Ketua Panitia Pemeriksa Hasil Pekerjaan
    sk: Keputusan Pengguna Anggaran Nomor 800/11/Dinkes/2020 tanggal 13 Januari 2020
  kepala_ukpbj:
    nama: Nama Kepala Bagian Contoh
    nip: "000000000000000001"
    pangkat: Pembina (IV/a)
    jabatan: Kepala Bagian Pengadaan Barang dan Jasa
  pokja:
    - nama: Nama Ketua Pokja Contoh
      nip: "000000000000000111"
      pangkat: Penata (III/c)
      jabatan: Ketua
      sertifikat: CONTOH-0000111
    - nama: Nama Sekretaris Pokja Contoh
      nip: "000000000000000112"
      pangkat: Penata Muda Tingkat I (III/b)
      jabatan: Sekretaris
      sertifikat: CONTOH-0000112
    - nama: Nama Anggota Pokja Contoh
      nip: "000000000000000113"
      pangkat: Penata Muda (III/a)
      jabatan: Anggota
      sertifikat: CONTOH-0000113

penyedia:
  - nama: PT Contoh Satu Konsultan
    npwp: "00.111.222.3-735.000"
    nib: "0000000000011"
    alamat: Jalan Contoh Nomor 11, Banjarmasin
    wakil: {nama: Nama Wakil Satu, jabatan: Direktur Utama}
    kualifikasi: {lulus: true, nilai: "91,50"}
    pembuktian:
      wakil: Nama Wakil Satu
      dokumen: Akta pendirian, izin usaha, dan kontrak pengalaman sejenis
      sesuai: true
    penawaran:
      nomor: 011/PEN/CSK/VII/2020
      tanggal: 2020-07-24
      harga: 11180000000
      harga_negosiasi: 11100000000
      nilai_teknis: "88,40"
      nilai_akhir: "90,31"
      peringkat: 1
    pkp: true
  - nama: PT Contoh Dua Konsultan
    npwp: "00.222.333.4-735.000"
    nib: "0000000000022"
    alamat: Jalan Contoh Nomor 12, Banjarbaru
    wakil: {nama: Nama Wakil Dua, jabatan: Direktur}
    kualifikasi: {lulus: true, nilai: "87,25"}
    pembuktian:
      wakil: Nama Wakil Dua
      dokumen: Akta pendirian, izin usaha, dan kontrak pengalaman sejenis
      sesuai: true
    penawaran:
      nomor: 27/CDK/VII/2020
      tanggal: 2020-07-23
      harga: 10950000000
      nilai_teknis: "84,10"
      nilai_akhir: "87,28"
      peringkat: 2
  - nama: PT Contoh Tiga Konsultan
    npwp: "00.333.444.5-735.000"
    nib: "0000000000033"
    alamat: Jalan Contoh Nomor 13, Banjarmasin
    wakil: {nama: Nama Wakil Tiga, jabatan: Direktur}
    kualifikasi: {lulus: true, nilai: "82,00"}
    pembuktian:
      wakil: Nama Kuasa Tiga
      dokumen: Akta pendirian, izin usaha, kontrak pengalaman sejenis, dan surat kuasa
      sesuai: true
    penawaran:
      nomor: 104/CTK-PEN/2020
      tanggal: 2020-07-24
      harga: 11320000000
      nilai_teknis: "81,75"
      nilai_akhir: "84,75"
      peringkat: 3
  - nama: PT Contoh Empat Konsultan
    npwp: "00.444.555.6-735.000"
    nib: "0000000000044"
    alamat: Jalan Contoh Nomor 14, Barabai
    wakil: {nama: Nama Wakil Empat, jabatan: Direktur}
    kualifikasi:
      lulus: false
      nilai: "58,00"
      alasan: Nilai pengalaman sejenis di bawah ambang batas

fakta:
  perlu_asistensi: true
  spek_rab_disetujui: true
  perlu_pendampingan: true
  dokumen_lengkap: [false, true]
  metode_kualifikasi: prakualifikasi
  jumlah_peserta: 4
  jumlah_lulus: 3
  perubahan_dokumen: [kak-spesifikasi, rancangan-kontrak]
  ppk_setuju_perubahan: true
  jumlah_penawaran: 3
  ada_sanggah: false
  hasil_disetujui: true
  anggaran_tersedia: true
  hasil_sesuai: true
  administrasi_sesuai: true

isian:
  surat-permohonan-asistensi:
    nomor: 600/151/PPK-Dinkes/IV/2020
    tanggal: 2020-04-13
  surat-tugas-jf:
    nomor: 027/31/ST-ASISTENSI/PBJ/IV/2020
    tanggal: 2020-04-14
    tugas:
      - uraian: membantu identifikasi kebutuhan jasa konsultansi menurut kodefikasi dan kategorisasi
      - uraian: membantu penyusunan kerangka acuan kerja, RAB, pemaketan, dan rencana jadwal pengadaan
    mulai: 2020-04-15
    selesai: 2020-04-30
  laporan-reviu-spek-rab:
    nomor: 600/196/PPK-Dinkes/V/2020
    tanggal: 2020-05-26
    nilai_rab: 11600000000
    dibantu_jf: true
    butir_reviu:
      - uraian: Kesesuaian kerangka acuan kerja dengan kebutuhan
        sesuai: true
      - uraian: Kualifikasi dan jumlah tenaga ahli
        sesuai: false
        temuan: Ahli geoteknik belum diperlukan pada tahap perencanaan
        rekomendasi: Ahli geoteknik dikeluarkan dari susunan tenaga ahli
      - uraian: Kesesuaian RAB dengan RKA dan pagu DPA
        sesuai: true
    kesimpulan: Kerangka acuan kerja dan RAB sesuai dengan kebutuhan dan pagu anggaran setelah rekomendasi di atas dilaksanakan.
  persetujuan-spek-rab:
    nomor: 600/197/Dinkes/V/2020
    tanggal: 2020-05-27
  permintaan-pendampingan:
    nomor: 600/199/PPK-Dinkes/V/2020
    tanggal: 2020-05-27
  surat-tugas-pendampingan:
    nomor: 027/52/ST-PENDAMPINGAN/PBJ/V/2020
    tanggal: 2020-05-28
    petugas:
      - nama: Nama Pengelola Pengadaan Contoh Satu
        nip: "000000000000000131"
        pangkat: Penata (III/c)
        jabatan: Pengelola Pengadaan Barang/Jasa Ahli Muda
      - nama: Nama Pengelola Pengadaan Contoh Dua
        nip: "000000000000000132"
        pangkat: Penata Muda (III/a)
        jabatan: Pengelola Pengadaan Barang/Jasa Ahli Pertama
    tugas:
      - uraian: memeriksa kelengkapan sumber data dan perhitungan biaya langsung personel dan nonpersonel
      - uraian: memberikan saran atas rancangan kontrak beserta cara pembayarannya
    mulai: 2020-05-29
    selesai: 2020-06-02
  hps:
    nomor: 600/208/PPK-Dinkes/VI/2020
    tanggal: 2020-06-03
    sumber_data:
      - uraian: pedoman standar minimal biaya langsung personel jasa konsultansi Tahun 2020
      - uraian: informasi harga pasar setempat untuk biaya langsung nonpersonel
    rincian:
      - uraian: Biaya langsung personel, tenaga ahli
        volume: 120 orang bulan
        harga_satuan: 62500000
        jumlah: 7500000000
      - uraian: Biaya langsung personel, tenaga pendukung
        volume: 90 orang bulan
        harga_satuan: 16000000
        jumlah: 1440000000
      - uraian: Biaya langsung nonpersonel
        volume: 1 paket
        harga_satuan: 1514600000
        jumlah: 1514600000
    ppn: 1045460000
    batas_akhir: 2020-07-03
  dok-persiapan-pengadaan:
    - nomor: 600/210/PPK-Dinkes/VI/2020
      tanggal: 2020-06-03
      isi_bundel:
        - dokumen: Kerangka Acuan Kerja
          nomor: 600/207/PPK-Dinkes/VI/2020
          tanggal: 2020-06-03
        - dokumen: Harga Perkiraan Sendiri
          nomor: 600/208/PPK-Dinkes/VI/2020
          tanggal: 2020-06-03
        - dokumen: Rancangan kontrak
          nomor: 600/209/PPK-Dinkes/VI/2020
          tanggal: 2020-06-03
    - nomor: 600/211/PPK-Dinkes/VI/2020
      tanggal: 2020-06-04
      isi_bundel:
        - dokumen: Kerangka Acuan Kerja
          nomor: 600/207/PPK-Dinkes/VI/2020
          tanggal: 2020-06-03
          keterangan: Bagian I
        - dokumen: Harga Perkiraan Sendiri
          nomor: 600/208/PPK-Dinkes/VI/2020
          tanggal: 2020-06-03
          keterangan: Bagian II
        - dokumen: Rancangan kontrak
          nomor: 600/209/PPK-Dinkes/VI/2020
          tanggal: 2020-06-03
          keterangan: Bagian III
  permohonan-pemilihan:
    nomor: 600/214/PPK-Dinkes/VI/2020
    tanggal: 2020-06-08
    rka_dpa: DPA Dinas Kesehatan Nomor 900/12/DPA/2020 tanggal 2 Januari 2020
    waktu_penggunaan: rancangan diperlukan pada bulan Desember 2020 untuk pembangunan Tahun Anggaran 2021
  sk-pokja:
    nomor: 41 Tahun 2020
    tanggal: 2020-06-10
    beban_biaya: APBD Kabupaten Balangan Tahun Anggaran 2020
    tugas:
      - uraian: melaksanakan reviu dokumen persiapan pengadaan
      - uraian: menyusun jadwal dan dokumen pemilihan
      - uraian: melaksanakan prakualifikasi dan seleksi sampai dengan pelaporan hasilnya
  ba-reviu-dpp:
    - nomor: 027/61/BA-REVIU/PBJ/VI/2020
      tanggal: 2020-06-12
      tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
      butir_reviu:
        - uraian: Kerangka acuan kerja
          sesuai: false
          catatan: Uraian tenaga ahli belum memuat masa penugasan
          tindak_lanjut: Dilengkapi PPK
        - uraian: Harga perkiraan sendiri
          sesuai: true
        - uraian: Rancangan kontrak
          sesuai: true
    - nomor: 027/64/BA-REVIU/PBJ/VI/2020
      tanggal: 2020-06-17
      tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
      butir_reviu:
        - uraian: Kerangka acuan kerja
          sesuai: true
        - uraian: Harga perkiraan sendiri
          sesuai: true
        - uraian: Rancangan kontrak
          sesuai: true
  penetapan-metode:
    nomor: 027/65/BA-METODE/PBJ/VI/2020
    tanggal: 2020-06-18
    tempat: Ruang Pokja Pemilihan
    pertimbangan:
      - uraian: pekerjaan dilaksanakan oleh badan usaha jasa konsultansi yang berpengalaman dalam pekerjaan sejenis
      - uraian: mutu usulan teknis menentukan hasil pekerjaan, sedangkan lingkup, tenaga ahli, dan waktunya dapat diuraikan dalam kerangka acuan kerja
    metode_evaluasi: Kualitas dan biaya
    metode_penyampaian: Dua file
    ambang_teknis: 70
  jadwal-pemilihan:
    nomor: 027/65/JADWAL/PBJ/VI/2020
    tanggal: 2020-06-18
    zona_waktu: WITA
    tahapan:
      - {tahap: Pengumuman prakualifikasi dan unduh dokumen kualifikasi, mulai: 2020-06-22, selesai: 2020-06-30, jenis_hari: kerja}
      - {tahap: Pemasukan dokumen kualifikasi, mulai: 2020-06-24, selesai: 2020-07-03, jenis_hari: kerja}
      - {tahap: Evaluasi dokumen kualifikasi, mulai: 2020-07-06, selesai: 2020-07-06, jenis_hari: kerja}
      - {tahap: Pembuktian kualifikasi, mulai: 2020-07-08, jam_mulai: "09.00", selesai: 2020-07-08, jam_selesai: "12.00", jenis_hari: kerja}
      - {tahap: Penetapan dan pengumuman hasil kualifikasi, mulai: 2020-07-09, selesai: 2020-07-10, jenis_hari: kerja}
      - {tahap: Masa sanggah kualifikasi, mulai: 2020-07-11, selesai: 2020-07-15, jenis_hari: kalender}
      - {tahap: Undangan seleksi dan unduh dokumen pemilihan, mulai: 2020-07-16, selesai: 2020-07-22, jenis_hari: kerja}
      - {tahap: Pemberian penjelasan, mulai: 2020-07-20, jam_mulai: "09.00", selesai: 2020-07-20, jam_selesai: "11.00", jenis_hari: kerja, keterangan: Melalui SPSE}
      - {tahap: Pemasukan penawaran, mulai: 2020-07-20, selesai: 2020-07-24, jam_selesai: "10.00", jenis_hari: kalender}
      - {tahap: Pembukaan dan evaluasi penawaran, mulai: 2020-07-24, selesai: 2020-08-03, jenis_hari: kerja}
      - {tahap: Klarifikasi dan negosiasi, mulai: 2020-08-04, selesai: 2020-08-04, jenis_hari: kerja}
      - {tahap: Penetapan dan pengumuman pemenang, mulai: 2020-08-05, selesai: 2020-08-06, jenis_hari: kerja}
      - {tahap: Masa sanggah, mulai: 2020-08-07, selesai: 2020-08-13, jenis_hari: kerja}
  dok-pemilihan:
    nomor: 027/66/DOKPIL/PBJ/VI/2020
    tanggal: 2020-06-19
  pengumuman-prakualifikasi:
    nomor: 027/67/PENG-PRAKUAL/PBJ/VI/2020
    tanggal: 2020-06-22
    uraian_singkat: >-
      Penyusunan rancangan, gambar rinci, dan rencana anggaran biaya Gedung RSUD beserta dokumen pendukungnya.
    syarat_kualifikasi:
      - uraian: memiliki izin usaha jasa konsultansi bidang perencanaan arsitektur
      - uraian: berpengalaman melaksanakan pekerjaan sejenis dalam sepuluh tahun terakhir
      - uraian: tidak masuk dalam daftar hitam
    unduh_mulai: 2020-06-22
    unduh_selesai: 2020-06-30
    unggah_mulai: 2020-06-24
    unggah_selesai: 2020-07-03
    jadwal_lain:
      - tahapan: Evaluasi dokumen kualifikasi
        mulai: 2020-07-06
        selesai: 2020-07-06
      - tahapan: Pembuktian kualifikasi
        mulai: 2020-07-08
        selesai: 2020-07-08
        waktu: 09.00-12.00
  ba-evaluasi-kualifikasi:
    nomor: 027/72/BA-EVAKUAL/PBJ/VII/2020
    tanggal: 2020-07-06
    tempat: Ruang Pokja Pemilihan
    persyaratan:
      - uraian: izin usaha jasa konsultansi bidang perencanaan arsitektur
      - uraian: pengalaman pekerjaan sejenis dalam sepuluh tahun terakhir
  ba-pembuktian:
    nomor: 027/74/BA-PEMBUKTIAN/PBJ/VII/2020
    tanggal: 2020-07-08
    tempat: Ruang Pokja Pemilihan
  ba-penetapan-kualifikasi:
    nomor: 027/75/BA-PENETAPAN-KUAL/PBJ/VII/2020
    tanggal: 2020-07-09
    tempat: Ruang Pokja Pemilihan
  pengumuman-kualifikasi:
    nomor: 027/76/PENG-KUAL/PBJ/VII/2020
    tanggal: 2020-07-10
    sanggah_mulai: 2020-07-11
    sanggah_akhir: 2020-07-15
    jadwal:
      - tahapan: Undangan dan pengunduhan dokumen pemilihan
        mulai: 2020-07-16
        selesai: 2020-07-22
      - tahapan: Pemberian penjelasan
        mulai: 2020-07-20
        selesai: 2020-07-20
        waktu: 09.00-11.00
      - tahapan: Pemasukan penawaran
        mulai: 2020-07-20
        selesai: 2020-07-24
  pengumuman-tender:
    nomor: 027/78/PENG-TENDER/PBJ/VII/2020
    tanggal: 2020-07-16
    uraian_singkat: >-
      Penyusunan rancangan, gambar rinci, dan rencana anggaran biaya Gedung RSUD beserta dokumen pendukungnya.
    syarat_peserta:
      - uraian: tercantum dalam daftar pendek hasil prakualifikasi
      - uraian: menyampaikan penawaran administrasi, teknis, dan biaya sesuai dengan dokumen pemilihan
    jadwal:
      - tahapan: Pengunduhan dokumen pemilihan
        mulai: 2020-07-16
        selesai: 2020-07-22
      - tahapan: Pemberian penjelasan
        mulai: 2020-07-20
        selesai: 2020-07-20
        waktu: 09.00-11.00
      - tahapan: Pemasukan penawaran
        mulai: 2020-07-20
        selesai: 2020-07-24
        waktu: sampai 10.00
      - tahapan: Pembukaan dan evaluasi penawaran
        mulai: 2020-07-24
        selesai: 2020-08-03
  bapp:
    nomor: 027/80/BAPP/PBJ/VII/2020
    tanggal: 2020-07-20
    tempat: aplikasi SPSE
    waktu: 09.00 s.d. 11.00 WITA
    pokok_penjelasan:
      - uraian: lingkup pekerjaan dan keluarannya
      - uraian: tata cara penyampaian penawaran dan metode evaluasi
    tanya_jawab:
      - peserta: PT Contoh Dua Konsultan
        pertanyaan: Apakah masa penugasan ahli struktur dapat disesuaikan dengan jadwal pelaksanaan?
        jawaban: Dapat, dituangkan dalam adendum setelah disetujui PPK.
  usulan-perubahan:
    nomor: 027/81/USUL-PERUBAHAN/PBJ/VII/2020
    tanggal: 2020-07-20
    perubahan:
      - bagian: Kerangka acuan kerja, tenaga ahli
        semula: Ahli struktur 2 orang bulan
        menjadi: Ahli struktur 3 orang bulan
        alasan: Masa penugasan ahli struktur tidak cukup untuk jadwal pelaksanaan
      - bagian: Rancangan kontrak, cara pembayaran
        semula: Pembayaran dalam dua termin
        menjadi: Pembayaran sekaligus
        alasan: Rancangan baru dapat dimanfaatkan setelah laporan akhir diterima
  keputusan-ppk-perubahan:
    nomor: 600/251/PPK-Dinkes/VII/2020
    tanggal: 2020-07-21
  adendum:
    nomor: 027/82/BA-ADENDUM/PBJ/VII/2020
    tanggal: 2020-07-21
    tempat: Ruang Pokja Pemilihan
    nomor_adendum: "1"
    perubahan:
      - bagian: Kerangka acuan kerja, tenaga ahli
        semula: Ahli struktur 2 orang bulan
        menjadi: Ahli struktur 3 orang bulan
      - bagian: Rancangan kontrak, cara pembayaran
        semula: Pembayaran dalam dua termin
        menjadi: Pembayaran sekaligus
  # Dua file: yang lulus evaluasi teknis diumumkan sebelum harganya dibuka.
  ba-pembukaan-penawaran:
    - nomor: 027/84/BA-PEMBUKAAN/PBJ/VII/2020
      tanggal: 2020-07-24
      tempat: Ruang Pokja Pemilihan
      waktu: 10.30 WITA
    - nomor: 027/86/BA-PEMBUKAAN/PBJ/VII/2020
      tanggal: 2020-07-30
      tempat: Ruang Pokja Pemilihan
      waktu: 09.00 WITA
  pengumuman-hasil-teknis:
    nomor: 027/85/PENG-TEKNIS/PBJ/VII/2020
    tanggal: 2020-07-29
    pembukaan_harga: 2020-07-30
    waktu: 09.00 WITA
  ba-evaluasi:
    nomor: 027/88/BA-EVALUASI/PBJ/VIII/2020
    tanggal: 2020-08-03
    tempat: Ruang Pokja Pemilihan
    tanggal_pembukaan: 2020-07-24
    kertas_kerja: kertas kerja evaluasi teknis dan biaya yang tersimpan pada SPSE
  ba-klarifikasi-negosiasi:
    nomor: 027/89/BA-KLARIFIKASI/PBJ/VIII/2020
    tanggal: 2020-08-04
    tempat: Ruang Pokja Pemilihan
    klarifikasi:
      - hal: Masa penugasan ahli struktur
        penjelasan: Ahli struktur ditugaskan tiga bulan penuh sesuai dengan adendum
        kesimpulan: Sesuai dengan kerangka acuan kerja
    rincian_negosiasi:
      - uraian: Biaya langsung personel
        semula: 9680000000
        menjadi: 9625000000
      - uraian: Biaya langsung nonpersonel
        semula: 1500000000
        menjadi: 1475000000
  bahp:
    nomor: 027/90/BAHP/PBJ/VIII/2020
    tanggal: 2020-08-04
    tempat: Ruang Pokja Pemilihan
    ringkasan:
      - tahapan: Prakualifikasi
        tanggal: 2020-07-10
        hasil: Tiga peserta masuk daftar pendek
      - tahapan: Pemberian penjelasan
        tanggal: 2020-07-20
        hasil: Ditindaklanjuti dengan adendum setelah disetujui PPK
      - tahapan: Pembukaan penawaran
        tanggal: 2020-07-24
        hasil: Tiga penawaran dapat dibuka
      - tahapan: Evaluasi penawaran
        tanggal: 2020-08-03
        hasil: Ketiga penawaran memenuhi syarat
      - tahapan: Klarifikasi dan negosiasi
        tanggal: 2020-08-04
        hasil: Disepakati harga hasil negosiasi
    hal_khusus: []
  ba-penetapan-pemenang:
    nomor: 027/90/BA-PENETAPAN/PBJ/VIII/2020
    tanggal: 2020-08-05
    tempat: Kantor Dinas Kesehatan
  pengumuman-pemenang:
    nomor: 027/91/PENG/PBJ/VIII/2020
    tanggal: 2020-08-06
    sanggah_mulai: 2020-08-07
    sanggah_akhir: 2020-08-13
  laporan-hasil-pemilihan:
    nomor: 027/95/LHP/PBJ/VIII/2020
    tanggal: 2020-08-14
    kronologi:
      - tahapan: Pengumuman prakualifikasi
        tanggal: 2020-06-22
      - tahapan: Pengumuman hasil kualifikasi
        tanggal: 2020-07-10
        keterangan: Tiga peserta lulus
      - tahapan: Pemberian penjelasan
        tanggal: 2020-07-20
      - tahapan: Batas akhir pemasukan penawaran
        tanggal: 2020-07-24
        keterangan: Tiga penawaran
      - tahapan: Penetapan pemenang
        tanggal: 2020-08-05
        keterangan: Ditetapkan Pengguna Anggaran
  tembusan-hasil:
    nomor: 027/96/HASIL/PBJ/VIII/2020
    tanggal: 2020-08-14
  keputusan-reviu-hasil:
    nomor: 600/299/PPK-Dinkes/VIII/2020
    tanggal: 2020-08-18
    butir_reviu:
      - uraian: Kesesuaian proses seleksi dengan dokumen pemilihan dan adendumnya
        sesuai: true
      - uraian: Kebenaran hasil evaluasi kualifikasi, teknis, dan biaya
        sesuai: true
      - uraian: Kewajaran harga hasil negosiasi terhadap HPS dan pagu anggaran
        sesuai: true
  sppbj:
    nomor: 600/302/PPK-Dinkes/VIII/2020
    tanggal: 2020-08-19
    batas_tanda_tangan: 2020-09-02
  kontrak:
    nomor: 600/310/KONTRAK/PPK-Dinkes/VIII/2020
    tanggal: 2020-08-28
    nilai: 11100000000
    lingkup: penyusunan rancangan, gambar rinci, dan rencana anggaran biaya Gedung RSUD
    mulai: 2020-09-01
    selesai: 2020-11-29
    masa_hari: 90
    denda: 1/1000 (satu per seribu) dari nilai kontrak
  spmk:
    nomor: 600/312/PPK-Dinkes/IX/2020
    tanggal: 2020-09-01
  ba-pemeriksaan-hasil:
    nomor: 600/398/PPK-Dinkes/XI/2020
    tanggal: 2020-11-30
    tempat: Kantor Dinas Kesehatan
    permohonan_nomor: 061/CSK/XI/2020
    permohonan_tanggal: 2020-11-27
    hasil_periksa:
      - uraian: Laporan pendahuluan, laporan antara, dan laporan akhir
        volume_kontrak: masing-masing 5 eksemplar
        volume_diterima: masing-masing 5 eksemplar
        mutu: Isi sesuai dengan kerangka acuan kerja
        sesuai: true
      - uraian: Gambar rinci dan rencana anggaran biaya
        volume_kontrak: 1 paket
        volume_diterima: 1 paket
        mutu: Lengkap beserta berkas digitalnya
        sesuai: true
  sp-pemeriksaan-administratif:
    nomor: 800/77/SP/Dinkes/XII/2020
    tanggal: 2020-12-04
  hasil-periksa-administratif:
    nomor: 800/79/LK/Dinkes/XII/2020
    tanggal: 2020-12-07
    dokumen_diperiksa:
      - tahap: Perencanaan pengadaan
        dokumen: RUP dan pengumumannya pada SIRUP
        ada: true
        sesuai: true
      - tahap: Persiapan pengadaan
        dokumen: Kerangka acuan kerja, HPS, dan rancangan kontrak
        ada: true
        sesuai: true
      - tahap: Pemilihan penyedia
        dokumen: Laporan hasil pemilihan beserta lampirannya
        ada: true
        sesuai: true
      - tahap: Pelaksanaan kontrak
        dokumen: SPPBJ, kontrak, SPMK, dan laporan penyedia
        ada: true
        sesuai: true
      - tahap: Serah terima
        dokumen: Berita acara pemeriksaan hasil pekerjaan dan BAST
        ada: true
        sesuai: true
  ba-periksa-administratif:
    nomor: 800/80/BA/Dinkes/XII/2020
    tanggal: 2020-12-08
    tempat: Kantor Dinas Kesehatan
    hasil_tahap:
      - uraian: Perencanaan dan persiapan pengadaan
        hasil: Dokumen lengkap dan sesuai
      - uraian: Pemilihan penyedia
        hasil: Dokumen lengkap dan sesuai
      - uraian: Pelaksanaan kontrak dan serah terima
        hasil: Dokumen lengkap dan sesuai
  bast:
    nomor: 600/401/PPK-Dinkes/XII/2020
    tanggal: 2020-12-02
    tempat: Kantor Dinas Kesehatan
    hasil_pekerjaan:
      - uraian: Laporan pendahuluan, laporan antara, dan laporan akhir
        volume: masing-masing 5 eksemplar
      - uraian: Gambar rinci dan rencana anggaran biaya
        volume: 1 paket
  belanja: {jenis: jasa biasa}
