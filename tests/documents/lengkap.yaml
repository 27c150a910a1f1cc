# Isi lengkap untuk semua naskah; orang dan badan usaha di sini rekaan. Dipakai semua uji naskah, digabung dengan kasus di cases.py.
paket:
  kode_rup: "23456789"
  kode_tender: "9876543"
  nama: Pembangunan Gedung Rawat Inap RSUD Contoh
  jenis: konstruksi
  pagu: 12000000000
  hps: 11500000000
  perangkat_daerah: Dinas Kesehatan
  metode_pemilihan: Tender
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.01.2.01.5.2.3.01
  lokasi: Paringin, Kabupaten Balangan
  kelompok_kerja: Kelompok Kerja Pemilihan 2
pejabat:
  pa: {nama: Nama Pengguna Anggaran Contoh, nip: "000000000000000011", pangkat: Pembina Utama Muda (IV/c), jabatan: Kepala Dinas Kesehatan selaku Pengguna Anggaran}
  ppk:
    nama: Nama Pejabat Pembuat Komitmen Contoh
    nip: "000000000000000012"
    pangkat: Pembina (IV/a)
    jabatan: Pejabat Pembuat Komitmen
    sk: Keputusan Pengguna Anggaran Nomor 800/10/DINKES/2020 tanggal 13 Januari 2020
    alamat: Jalan Contoh Nomor 2, Paringin
  pjphp_pphp:
    nama: Nama Pejabat Pemeriksa Hasil Pekerjaan Contoh
    nip: "000000000000000014"
    pangkat: Penata Muda Tingkat I (III/b)
    jabatan: Pejabat Pemeriksa Hasil Pekerjaan
    sk: Keputusan Pengguna Anggaran Nomor 800/11/DINKES/2020 tanggal 13 Januari 2020
  kpa:
    nama: Nama Kuasa Pengguna Anggaran Contoh
    nip: "000000000000000015"
    pangkat: Pembina Tingkat I (IV/b)
    jabatan: Kuasa Pengguna Anggaran
  pimpinan_instansi_auditor: {nama: Nama Inspektur Contoh, jabatan: Inspektur Kabupaten Contoh}
  auditor: {nama: Nama Auditor Contoh, nip: "000000000000000013", pangkat: Penata (III/c), jabatan: Auditor Muda, instansi: Inspektorat Contoh}
  pokja:
    - {nama: Nama Ketua Pokja Contoh, nip: "000000000000000021", pangkat: Penata Tingkat I (III/d), jabatan: Ketua, sertifikat: "0000000000001"}
    - {nama: Nama Sekretaris Pokja Contoh, nip: "000000000000000022", pangkat: Penata (III/c), jabatan: Sekretaris, sertifikat: "0000000000002"}
    - {nama: Nama Anggota Pokja Contoh, nip: "000000000000000023", pangkat: Penata Muda (III/a), jabatan: Anggota, sertifikat: "0000000000003"}
penyedia:
  - nama: PT Contoh Satu
    npwp: "000000000000001"
    nib: "0000000000011"
    alamat: Jalan Rekaan Nomor 11, Paringin
    wakil: {nama: Nama Direktur Contoh Satu, jabatan: Direktur Utama}
    kualifikasi: {lulus: true, nilai: "87,35"}
    pembuktian: {wakil: Nama Direktur Contoh Satu, dokumen: "Akta, NIB, dan bukti pengalaman", sesuai: true}
    penawaran: {nomor: 001/CS/2020, tanggal: 2020-04-20, harga: 11250000000, harga_terkoreksi: 11245500000, harga_negosiasi: 11200000000, peringkat: 1}
  - nama: CV Contoh Dua
    npwp: "0000000000000002"
    alamat: Jalan Rekaan Nomor 12, Amuntai
    wakil: {nama: Nama Direktur Contoh Dua, jabatan: Direktur}
    kualifikasi: {lulus: true, nilai: "82,10"}
    pembuktian: {wakil: Nama Kuasa Contoh Dua, dokumen: "Akta, NIB, dan bukti pengalaman", sesuai: true}
    penawaran: {nomor: 014/CD/2020, tanggal: 2020-04-20, harga: 11310000000, peringkat: 2}
  - nama: PT Contoh Tiga & Rekan
    npwp: "000000000000003"
    alamat: Jalan Rekaan Nomor 13, Barabai
    wakil: {nama: Nama Direktur Contoh Tiga, jabatan: Direktur}
    kualifikasi: {lulus: true, nilai: "78,00"}
    pembuktian: {wakil: Nama Direktur Contoh Tiga, dokumen: "Akta, NIB, dan bukti pengalaman", sesuai: true}
    penawaran: {nomor: 7/CT/IV/2020, tanggal: 2020-04-20, harga: 10980000000, gugur: Metode pelaksanaan tidak memenuhi persyaratan teknis, tahap_gugur: teknis}
  - nama: CV Contoh Empat
    npwp: "000000000000004"
    alamat: Jalan Rekaan Nomor 14, Tanjung
    wakil: {nama: Nama Direktur Contoh Empat, jabatan: Direktur}
    kualifikasi: {lulus: false, nilai: "54,20", alasan: Tidak memiliki pengalaman pekerjaan sejenis dalam empat tahun terakhir}
isian:
  surat-permohonan-asistensi: {nomor: 027/61/DINKES/2020, tanggal: 2020-03-18}
  surat-tugas-jf:
    nomor: 027/11/ST-ASISTENSI/PBJ/2020
    tanggal: 2020-03-19
    tugas:
      - {uraian: membantu identifikasi kebutuhan barang/jasa menurut kodefikasi dan kategorisasi}
      - {uraian: "membantu penyusunan spesifikasi teknis/KAK, RAB, pemaketan, dan rencana jadwal pengadaan"}
    mulai: 2020-03-20
    selesai: 2020-03-27
  laporan-reviu-spek-rab:
    nomor: 027/71/LAP-REVIU/DINKES/2020
    tanggal: 2020-03-18
    nilai_rab: 11650000000
    dibantu_jf: true
    butir_reviu:
      - {uraian: Kesesuaian spesifikasi teknis/KAK dengan kebutuhan, sesuai: true}
      - uraian: Uraian spesifikasi teknis
        sesuai: false
        temuan: Spesifikasi lantai menyebut satu merek
        rekomendasi: Merek diganti dengan uraian mutu dan kinerja
      - {uraian: Kesesuaian RAB dengan RKA dan pagu DPA, sesuai: true, temuan: RAB tidak melebihi pagu}
      - {uraian: Kewajaran harga satuan RAB, sesuai: true}
    kesimpulan: Spesifikasi teknis/KAK dan RAB sesuai dengan kebutuhan dan pagu anggaran setelah rekomendasi di atas dilaksanakan.
  persetujuan-spek-rab: {nomor: 027/74/DINKES/2020, tanggal: 2020-03-18}
  permintaan-pendampingan: {nomor: 027/75/DINKES/2020, tanggal: 2020-03-18}
  surat-tugas-pendampingan:
    nomor: 027/12/ST-PENDAMPINGAN/PBJ/2020
    tanggal: 2020-03-18
    petugas:
      - {nama: Nama Pengelola Pengadaan Contoh Satu, nip: "000000000000000031", pangkat: Penata (III/c), jabatan: Pengelola Pengadaan Barang/Jasa Ahli Muda}
      - {nama: Nama Pengelola Pengadaan Contoh Dua, nip: "000000000000000032", pangkat: Penata Muda (III/a), jabatan: Pengelola Pengadaan Barang/Jasa Ahli Pertama}
    tugas:
      - {uraian: memeriksa kelengkapan sumber data dan perhitungan HPS}
      - {uraian: memberikan saran atas rancangan kontrak beserta syarat-syaratnya}
    mulai: 2020-03-18
    selesai: 2020-03-19
  hps:
    nomor: 027/80/HPS/DINKES/2020
    tanggal: 2020-03-19
    sumber_data:
      - {uraian: harga satuan pekerjaan yang ditetapkan pemerintah daerah Tahun Anggaran 2020}
      - {uraian: informasi harga pasar setempat bulan Februari 2020}
      - {uraian: kontrak pekerjaan sejenis Tahun Anggaran 2019}
    rincian:
      - {uraian: Pekerjaan persiapan, volume: 1 ls, harga_satuan: 254600000, jumlah: 254600000}
      - {uraian: Pekerjaan struktur, volume: "1.250,50 m²", harga_satuan: 4800000, jumlah: 6002400000}
      - {uraian: "Pekerjaan arsitektur, termasuk penutup lantai dan langit-langit", volume: "1.250,50 m²", harga_satuan: 2200000, jumlah: 2751100000}
      - {uraian: Pekerjaan utilitas, volume: 1 paket, harga_satuan: 1446500000, jumlah: 1446500000}
    ppn: 1045460000
    batas_akhir: 2020-04-20
  dok-persiapan-pengadaan:
    - nomor: 027/91/DPP/DINKES/2020
      tanggal: 2020-03-19
      isi_bundel:
        - {dokumen: Spesifikasi teknis/Kerangka Acuan Kerja, nomor: 027/79/KAK/DINKES/2020, tanggal: 2020-03-19}
        - {dokumen: Harga Perkiraan Sendiri, nomor: 027/80/HPS/DINKES/2020, tanggal: 2020-03-19}
        - {dokumen: Rancangan kontrak, nomor: 027/81/RK/DINKES/2020, tanggal: 2020-03-19, keterangan: Beserta SSUK dan SSKK}
    - nomor: 027/92/DPP/DINKES/2020
      tanggal: 2020-03-20
      isi_bundel:
        - {dokumen: Spesifikasi teknis/Kerangka Acuan Kerja, nomor: 027/79/KAK/DINKES/2020, tanggal: 2020-03-19, keterangan: Bagian I}
        - {dokumen: Harga Perkiraan Sendiri, nomor: 027/80/HPS/DINKES/2020, tanggal: 2020-03-19, keterangan: Bagian II}
        - {dokumen: Rancangan kontrak, nomor: 027/81/RK/DINKES/2020, tanggal: 2020-03-19, keterangan: Bagian III}
  permohonan-pemilihan:
    nomor: 027/101/DINKES/2020
    tanggal: 2020-03-20
    rka_dpa: DPA Nomor 1.02.01/DPA/2020 tanggal 2 Januari 2020
    waktu_penggunaan: gedung dipergunakan mulai bulan Januari 2021
    lampiran_lain:
      - {dokumen: gambar rencana (DED) dalam bentuk digital}
  penetapan-metode:
    nomor: 027/30/BA-METODE/PBJ/2020
    tanggal: 2020-04-01
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    pertimbangan:
      - {uraian: "pekerjaan bersifat tidak kompleks dan persyaratan kualifikasinya umum, sehingga kualifikasi dapat dinilai bersamaan dengan evaluasi penawaran"}
      - {uraian: spesifikasi dan mutu pekerjaan dapat diuraikan secara jelas sehingga penawaran dapat dibandingkan menurut harganya}
      - {uraian: "dokumen administrasi, teknis, dan harga tidak memerlukan penilaian terpisah"}
    metode_evaluasi: Harga terendah dengan sistem gugur
    metode_penyampaian: Satu file
  jadwal-pemilihan:
    nomor: 027/31/JADWAL/PBJ/2020
    tanggal: 2020-04-02
    zona_waktu: WITA
    tahapan:
      - {tahap: Pengumuman tender, mulai: 2020-04-06, jam_mulai: "08.00", selesai: 2020-04-15, jam_selesai: "23.59", jenis_hari: kerja}
      - {tahap: Unduh dokumen pemilihan, mulai: 2020-04-06, jam_mulai: "08.00", selesai: 2020-04-16, jam_selesai: "16.00", jenis_hari: kalender}
      - {tahap: Pemberian penjelasan, mulai: 2020-04-13, jam_mulai: "09.00", selesai: 2020-04-13, jam_selesai: "11.00", jenis_hari: kerja, keterangan: Melalui SPSE}
      - {tahap: Pemasukan dokumen penawaran, mulai: 2020-04-14, jam_mulai: "08.00", selesai: 2020-04-17, jam_selesai: "10.00", jenis_hari: kalender}
      - {tahap: "Evaluasi penawaran, kualifikasi, dan pembuktian kualifikasi", mulai: 2020-04-20, selesai: 2020-04-27, jenis_hari: kerja}
      - {tahap: Penetapan dan pengumuman pemenang, mulai: 2020-04-28, selesai: 2020-04-28, jenis_hari: kerja}
      - {tahap: Masa sanggah, mulai: 2020-04-29, selesai: 2020-05-05, jam_selesai: "16.00", jenis_hari: kerja}
  dok-pemilihan: {nomor: 027/12/DOKPIL/PBJ/2020, tanggal: 2020-04-06}
  keputusan-ppk-perubahan: {nomor: 027/131/DINKES/2020, tanggal: 2020-04-15}
  sp-pemeriksaan-administratif: {nomor: 800/41/SP/DINKES/2020, tanggal: 2020-11-12}
  permohonan-akun-auditor: {nomor: 700/21/INSP/2020, tanggal: 2020-03-30}
  surat-tugas-audit: {nomor: 700/22/INSP/2020, tanggal: 2020-03-31}
  kontrak:
    nomor: 027/150/KTR/DINKES/2020
    tanggal: 2020-05-11
    nilai: 11200000000
    lingkup: pembangunan gedung rawat inap dua lantai beserta utilitas dan pekerjaan luar
    mulai: 2020-05-15
    selesai: 2020-11-10
    masa_hari: 180
    denda: 1‰ (satu permil) dari nilai kontrak sebelum Pajak Pertambahan Nilai
    barang:
      - {uraian: Ranjang pasien elektrik, spesifikasi: Tiga motor; rangka baja; roda berpengunci, kuantitas: 120, satuan: unit, harga_satuan: 45000000}
      - {uraian: Lemari samping ranjang, kuantitas: 1250, satuan: unit, harga_satuan: 4640000}
  sk-pokja:
    nomor: 12 Tahun 2020
    tanggal: 2020-03-23
    beban_biaya: Anggaran Pendapatan dan Belanja Daerah Kabupaten Balangan Tahun Anggaran 2020
    tugas:
      - {uraian: melaksanakan persiapan dan pelaksanaan pemilihan penyedia}
      - {uraian: mereviu dokumen persiapan pengadaan bersama Pejabat Pembuat Komitmen}
      - {uraian: menetapkan pemenang pemilihan sesuai dengan kewenangannya}
      - {uraian: melaporkan hasil pemilihan penyedia kepada Kepala Bagian Pengadaan Barang dan Jasa}
  ba-reviu-dpp:
    nomor: 027/21/BA-REVIU/PBJ/2020
    tanggal: 2020-03-25
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    butir_reviu:
      - {uraian: Kerangka acuan kerja dan spesifikasi teknis, sesuai: true}
      - {uraian: Harga Perkiraan Sendiri, sesuai: true, catatan: Rincian telah dilengkapi sumber harga}
      - {uraian: Rancangan kontrak, sesuai: true}
      - {uraian: Ketersediaan anggaran (RKA/DPA), sesuai: true}
      - {uraian: ID paket RUP, sesuai: true}
      - {uraian: Rencana waktu penggunaan barang/jasa, sesuai: true}
      - {uraian: Analisis pasar, sesuai: false, catatan: Sumber data belum disebutkan, tindak_lanjut: Dilengkapi PPK sebelum pengumuman}
  ba-evaluasi-kualifikasi:
    nomor: 027/24/BA-EVAKUAL/PBJ/2020
    tanggal: 2020-03-30
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    persyaratan:
      - {uraian: persyaratan administrasi dan legalitas}
      - {uraian: "kemampuan teknis, termasuk pengalaman pekerjaan sejenis"}
      - {uraian: kemampuan keuangan}
  ba-pembuktian:
    nomor: 027/26/BA-PEMBUKTIAN/PBJ/2020
    tanggal: 2020-04-01
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
  laporan-prakualifikasi-gagal:
    nomor: 027/29/LAP-PRAKUAL/PBJ/2020
    tanggal: 2020-04-03
    sifat: Penting
    lampiran: 1 (satu) berkas
    kronologi:
      - {tahapan: Pengumuman prakualifikasi, tanggal: 2020-03-16}
      - {tahapan: Pemasukan dokumen isian kualifikasi, tanggal: 2020-03-23, keterangan: Peserta kurang dari tiga}
      - {tahapan: Perpanjangan waktu pemasukan, tanggal: 2020-03-26}
    usul_tindak_lanjut:
      - {uraian: meninjau kembali persyaratan kualifikasi agar tidak membatasi peserta}
      - {uraian: melaksanakan prakualifikasi ulang}
  pengumuman-prakualifikasi:
    nomor: 027/22/PENG-PRAKUAL/PBJ/2020
    tanggal: 2020-03-16
    uraian_singkat: >-
      Pembangunan gedung rawat inap dua lantai berkapasitas enam puluh tempat tidur beserta utilitas, jaringan gas medis, dan
      pekerjaan luar.
    syarat_kualifikasi:
      - {uraian: memiliki izin usaha jasa konstruksi bidang bangunan gedung yang masih berlaku}
      - {uraian: telah memenuhi kewajiban perpajakan tahun terakhir}
      - {uraian: berpengalaman melaksanakan paling sedikit satu pekerjaan sejenis dalam empat tahun terakhir}
      - {uraian: tidak masuk dalam daftar hitam dan tidak sedang dikenai sanksi}
    unduh_mulai: 2020-03-16
    unduh_selesai: 2020-03-22
    unggah_mulai: 2020-03-17
    unggah_selesai: 2020-03-23
    jadwal_lain:
      - {tahapan: Pemberian penjelasan kualifikasi, mulai: 2020-03-18, selesai: 2020-03-18, waktu: 09.00-11.00}
      - {tahapan: Evaluasi dokumen kualifikasi, mulai: 2020-03-24, selesai: 2020-03-30}
      - {tahapan: Pembuktian kualifikasi, mulai: 2020-04-01, selesai: 2020-04-01, waktu: 08.00-15.00}
  ba-penetapan-kualifikasi:
    nomor: 027/27/BA-PENETAPAN-KUAL/PBJ/2020
    tanggal: 2020-04-02
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
  pengumuman-kualifikasi:
    nomor: 027/28/PENG-KUAL/PBJ/2020
    tanggal: 2020-04-02
    sanggah_mulai: 2020-04-03
    sanggah_akhir: 2020-04-05
    jadwal:
      - {tahapan: Undangan dan pengunduhan dokumen pemilihan, mulai: 2020-04-06, selesai: 2020-04-12}
      - {tahapan: Pemberian penjelasan, mulai: 2020-04-13, selesai: 2020-04-13, waktu: 09.00-11.00}
      - {tahapan: Pemasukan penawaran, mulai: 2020-04-14, selesai: 2020-04-17, waktu: sampai 10.00}
  pengumuman-tender:
    nomor: 027/31/PENG-TENDER/PBJ/2020
    tanggal: 2020-04-06
    uraian_singkat: >-
      Pembangunan gedung rawat inap dua lantai berkapasitas enam puluh tempat tidur beserta utilitas, jaringan gas medis, dan
      pekerjaan luar.
    syarat_peserta:
      - {uraian: memiliki izin usaha jasa konstruksi bidang bangunan gedung yang masih berlaku}
      - {uraian: memiliki pengalaman pekerjaan sejenis dan tenaga ahli sesuai dengan dokumen pemilihan}
      - {uraian: tidak masuk dalam daftar hitam dan tidak sedang dikenai sanksi}
    jadwal:
      - {tahapan: Pendaftaran dan pengunduhan dokumen pemilihan, mulai: 2020-04-06, selesai: 2020-04-12}
      - {tahapan: Pemberian penjelasan, mulai: 2020-04-13, selesai: 2020-04-13, waktu: 09.00-11.00}
      - {tahapan: Pemasukan penawaran, mulai: 2020-04-14, selesai: 2020-04-17, waktu: sampai 10.00}
      - {tahapan: Pembukaan penawaran, mulai: 2020-04-17, selesai: 2020-04-17, waktu: "10.30"}
      - {tahapan: Evaluasi penawaran, mulai: 2020-04-20, selesai: 2020-04-27}
  usulan-perubahan:
    nomor: 027/34/USUL-PERUBAHAN/PBJ/2020
    tanggal: 2020-04-14
    lampiran: 1 (satu) berkas
    perubahan:
      - bagian: Gambar rencana lembar 12
        semula: Mutu beton K-225
        menjadi: Mutu beton K-300
        alasan: Gambar rencana berbeda dengan spesifikasi teknis
      - bagian: Rancangan kontrak SSKK angka 7
        semula: Masa pelaksanaan 150 (seratus lima puluh) hari kalender
        menjadi: Masa pelaksanaan 180 (seratus delapan puluh) hari kalender
        alasan: Pengadaan jaringan gas medis memerlukan waktu pemesanan yang lebih lama
  ba-evaluasi:
    nomor: 027/40/BA-EVALUASI/PBJ/2020
    tanggal: 2020-04-27
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    tanggal_pembukaan: 2020-04-20
    kertas_kerja: Kertas Kerja Evaluasi Penawaran yang tersimpan pada SPSE
  ba-klarifikasi-negosiasi:
    nomor: 027/41/BA-KLARIFIKASI/PBJ/2020
    tanggal: 2020-04-28
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    klarifikasi:
      - hal: Asal dan waktu pengiriman instalasi gas medis
        penjelasan: Instalasi dipesan dari agen tunggal dan tiba di lokasi paling lambat minggu kesepuluh
        kesimpulan: Dapat diterima
      - hal: Kewajaran harga satuan pekerjaan fondasi
        penjelasan: Tiang pancang diproduksi sendiri sehingga harganya lebih rendah
        kesimpulan: Wajar, didukung analisis harga satuan
    rincian_negosiasi:
      - {uraian: Pekerjaan instalasi gas medis, semula: 1425500000, menjadi: 1390000000}
      - {uraian: Pekerjaan lanskap dan halaman, semula: 310000000, menjadi: 300000000}
    alasan_tanpa_negosiasi: pemenang ditentukan menurut harga terendah di antara beberapa penawaran
    kesepakatan:
      - {uraian: pekerjaan instalasi gas medis diuji bersama sebelum serah terima}
  bahp:
    nomor: 027/43/BAHP/PBJ/2020
    tanggal: 2020-04-28
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    ringkasan:
      - {tahapan: Pengumuman, tanggal: 2020-04-06, hasil: Diumumkan melalui SPSE}
      - {tahapan: Pemberian penjelasan, tanggal: 2020-04-13, hasil: Dilaksanakan dan dituangkan dalam berita acara}
      - {tahapan: Pembukaan penawaran, tanggal: 2020-04-20, hasil: Tiga penawaran dapat dibuka}
      - {tahapan: Evaluasi penawaran, tanggal: 2020-04-27, hasil: Dua penawaran memenuhi syarat dan satu penawaran gugur}
    hal_khusus:
      - {uraian: batas akhir pemasukan penawaran diundurkan tiga hari melalui adendum}
  bapp:
    nomor: 027/33/BAPP/PBJ/2020
    tanggal: 2020-04-13
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa dan melalui SPSE
    waktu: 09.00 sampai dengan 11.00 WITA
    pokok_penjelasan:
      - {uraian: lingkup pekerjaan dan lokasi}
      - {uraian: tata cara penyampaian dan pembukaan dokumen penawaran}
      - {uraian: metode evaluasi dan syarat penandatanganan kontrak}
    tanya_jawab:
      - peserta: PT Contoh Satu
        pertanyaan: Apakah mutu beton pada gambar rencana yang berbeda dengan spesifikasi teknis akan disesuaikan?
        jawaban: Mutu beton mengikuti spesifikasi teknis; gambar rencana akan disesuaikan melalui adendum.
      - peserta: CV Contoh Dua
        pertanyaan: Apakah batas akhir pemasukan penawaran dapat diundur?
        jawaban: Batas akhir diundur tiga hari dan dimuat dalam adendum.
  adendum:
    nomor: 027/35/BA-ADENDUM/PBJ/2020
    tanggal: 2020-04-16
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    nomor_adendum: "01"
    perubahan:
      - {bagian: Gambar rencana lembar 12, semula: Mutu beton K-225, menjadi: Mutu beton K-300}
      - {bagian: Rancangan kontrak SSKK angka 7, semula: Masa pelaksanaan 150 (seratus lima puluh) hari kalender, menjadi: Masa pelaksanaan 180 (seratus delapan puluh) hari kalender}
    perubahan_jadwal:
      - {tahapan: Batas akhir pemasukan penawaran, semula: 17 April 2020, menjadi: 20 April 2020}
  ba-penetapan-pemenang:
    nomor: 027/44/BA-PENETAPAN/PBJ/2020
    tanggal: 2020-04-28
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
  pengumuman-pemenang:
    nomor: 027/45/PENG/PBJ/2020
    tanggal: 2020-04-28
    sanggah_mulai: 2020-04-29
    sanggah_akhir: 2020-05-03
  laporan-hasil-pemilihan:
    nomor: 027/47/LHP/PBJ/2020
    tanggal: 2020-05-04
    kronologi:
      - {tahapan: Pengumuman tender, tanggal: 2020-04-06}
      - {tahapan: Pemberian penjelasan, tanggal: 2020-04-13}
      - {tahapan: Pembukaan penawaran, tanggal: 2020-04-20, keterangan: Tiga penawaran masuk}
      - {tahapan: Penetapan pemenang, tanggal: 2020-04-28}
    sanggah:
      - penyanggah: PT Contoh Tiga & Rekan
        pokok: Keberatan atas gugurnya penawaran pada evaluasi teknis
        jawaban: Sanggah tidak benar; metode pelaksanaan tidak memuat tahapan pekerjaan utama.
  sppbj:
    nomor: 027/140/SPPBJ/DINKES/2020
    tanggal: 2020-05-06
    jaminan_nilai: 560000000
    jaminan_hari: 194
    batas_tanda_tangan: 2020-05-12
  tembusan-hasil: {nomor: 027/48/HASIL/PBJ/2020, tanggal: 2020-05-04, sifat: Segera, lampiran: 1 (satu) berkas}
  keputusan-reviu-hasil:
    nomor: 027/138/REVIU-HASIL/DINKES/2020
    tanggal: 2020-05-05
    butir_reviu:
      - {uraian: Kesesuaian proses pemilihan dengan dokumen pemilihan dan adendumnya, sesuai: true}
      - {uraian: "Kebenaran hasil evaluasi administrasi, teknis, harga, dan kualifikasi", sesuai: true}
      - {uraian: Kewajaran harga penetapan terhadap HPS dan pagu anggaran, sesuai: true, catatan: Harga penetapan 97% dari HPS}
      - {uraian: Penyelesaian sanggah, sesuai: true}
  ba-pembahasan-perselisihan:
    nomor: 027/49/BA-PEMBAHASAN/PBJ/2020
    tanggal: 2020-05-05
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    perselisihan:
      - uraian: Masa berlaku sertifikat kompetensi tenaga ahli struktur
        pendapat_pejabat: Sertifikat telah berakhir pada hari pembukaan penawaran sehingga penawaran seharusnya gugur.
        pendapat_pokja: Sertifikat masih berlaku pada batas akhir pemasukan penawaran sebagaimana disyaratkan dokumen pemilihan.
      - uraian: Klarifikasi kepada penerbit sertifikat
        pendapat_pejabat: Klarifikasi belum dilakukan dalam evaluasi teknis.
        pendapat_pokja: Klarifikasi tidak diwajibkan karena sertifikat asli telah diperiksa pada pembuktian kualifikasi.
    kesepakatan:
      - {uraian: sertifikat tenaga ahli struktur dinyatakan memenuhi persyaratan dokumen pemilihan}
      - {uraian: perpanjangan sertifikat diserahkan penyedia sebelum penandatanganan kontrak}
  keputusan-pa:
    nomor: 188/21/KEP-PA/DINKES/2020
    tanggal: 2020-05-06
    pertimbangan:
      - {uraian: pokok perselisihan menyangkut masa berlaku sertifikat kompetensi tenaga ahli struktur yang ditawarkan pemenang}
      - {uraian: berdasarkan penelitian atas bukti dukung para pihak diperoleh keyakinan yang cukup untuk memutus perselisihan tersebut}
  spmk: {nomor: 027/151/SPMK/DINKES/2020, tanggal: 2020-05-14}
  spp: {nomor: 027/151/SPP/DINKES/2020, tanggal: 2020-05-14, syarat_kemas: peti kayu berlapis busa}
  ba-pemeriksaan-hasil:
    nomor: 027/301/BA-PERIKSA/DINKES/2020
    tanggal: 2020-11-09
    tempat: lokasi pekerjaan, Paringin
    permohonan_nomor: 88/CS/XI/2020
    permohonan_tanggal: 2020-11-05
    laporan_penyedia: 87/CS/XI/2020 tanggal 5 November 2020
    hasil_periksa:
      - {uraian: Struktur dan arsitektur gedung rawat inap dua lantai, volume_kontrak: 1 unit, volume_diterima: 1 unit, mutu: Uji beton K-300 memenuhi, sesuai: true}
      - {uraian: Utilitas (listrik dan pemipaan), volume_kontrak: 1 paket, volume_diterima: 1 paket, mutu: Uji fungsi memenuhi, sesuai: true}
      - {uraian: Pekerjaan luar, volume_kontrak: 450 m², volume_diterima: 450 m², mutu: Sesuai gambar rencana, sesuai: true}
  hasil-periksa-administratif:
    nomor: 027/310/LK-ADM/DINKES/2020
    tanggal: 2020-11-13
    dokumen_diperiksa:
      - {tahap: Perencanaan pengadaan, dokumen: RUP dan pengumumannya pada SIRUP, ada: true, sesuai: true}
      - {tahap: Persiapan pengadaan, dokumen: "Kerangka acuan kerja, HPS, dan rancangan kontrak", ada: true, sesuai: true}
      - {tahap: Pemilihan penyedia, dokumen: Laporan hasil pemilihan beserta lampirannya, ada: true, sesuai: true}
      - {tahap: Pelaksanaan kontrak, dokumen: "SPPBJ, kontrak, jaminan, dan SPMK", ada: true, sesuai: true, catatan: Jaminan pelaksanaan telah diperpanjang}
      - {tahap: Serah terima, dokumen: Berita acara pemeriksaan hasil pekerjaan dan BAST, ada: true, sesuai: true}
  ba-periksa-administratif:
    nomor: 027/316/BA-ADM/DINKES/2020
    tanggal: 2020-11-16
    tempat: Kantor Dinas Kesehatan
    hasil_tahap:
      - {uraian: Perencanaan dan persiapan pengadaan, hasil: Dokumen lengkap dan sesuai}
      - {uraian: Pemilihan penyedia, hasil: Dokumen lengkap dan sesuai}
      - {uraian: Pelaksanaan kontrak dan serah terima, hasil: Dokumen lengkap dan sesuai; jaminan pelaksanaan telah diperpanjang}
  bast:
    nomor: 027/302/BAST/DINKES/2020
    tanggal: 2020-11-10
    tempat: Kantor Dinas Kesehatan
    masa_pemeliharaan: 180 (seratus delapan puluh) hari kalender sejak tanggal serah terima
    hasil_pekerjaan:
      - {uraian: Gedung rawat inap dua lantai, volume: 1 unit, keterangan: Lengkap dan baik}
      - {uraian: Pekerjaan luar dan utilitas, volume: 1 paket, keterangan: Lengkap dan baik}
  surat-info-akun: {nomor: 027/28/LPSE/PBJ/2020, user_id: AUDITOR-CONTOH-01}
  tanda-terima-surat:
    nomor: 00215/03/2020
    tanggal: 2020-03-31
    jam: 10.15 WITA
    diteruskan_kepada: Sekretaris Daerah
    berkas:
      - {uraian: Surat permohonan pembuatan akun, jumlah: 1 lembar, keterangan: Asli}
      - {uraian: Formulir permohonan pembuatan akun Auditor/Pemeriksa/Penyidik, jumlah: 2 lembar, keterangan: Asli}
      - {uraian: Surat tugas pemeriksaan, jumlah: 1 lembar, keterangan: Salinan}
    penyerah: Nama Pengantar Surat Contoh
    penerima: {nama: Nama Petugas Penerima Contoh, nip: "000000000000000016", jabatan: Petugas Penerima Surat}
  checklist-berkas-auditor:
    nomor: 027/27/CEKLIS-AUD/PBJ/2020
    tanggal: 2020-04-01
    surat_permohonan: {ada: true, bentuk: asli}
    formulir: {ada: true, bentuk: asli, catatan: Diisi lengkap dan ditandatangani}
    surat_tugas: {ada: true, bentuk: salinan sesuai asli}
  hasil-daftar-hitam:
    nomor: 027/51/CEK-DH/PBJ/2020
    tanggal: 2020-04-01
    jam: 09.20 WITA
    sumber: "Daftar Hitam pada portal http://inaproc.id/daftar-hitam"
    tangkapan_layar: cek-daftar-hitam-2020-04-01-0920.png (terlampir)
    sanksi:
      - {nomor_sk: 600/77/SK-DH/2019, penetap: Kepala Dinas Pekerjaan Umum Kabupaten Rekaan, mulai: 2019-08-01, selesai: 2021-07-31}
  checklist-penyedia:
    nomor: 027/52/CEKLIS-PEN/PBJ/2020
    tanggal: 2020-04-01
    ktp: {ada: true, sesuai_asli: true}
    npwp: {ada: true, sesuai_asli: true}
    tdp_nib: {ada: true, sesuai_asli: true, catatan: Berupa NIB}
    izin_usaha: {ada: true, sesuai_asli: true}
    akta: {ada: true, sesuai_asli: true, catatan: Akta pendirian dan akta perubahan terakhir}
  tanda-terima-berkas:
    nomor: 027/53/TT-BERKAS/PBJ/2020
    tanggal: 2020-04-01
    berkas:
      - {uraian: Fotokopi KTP direktur, jumlah: 1 lembar}
      - {uraian: Fotokopi NPWP perusahaan, jumlah: 1 lembar}
      - {uraian: Fotokopi NIB, jumlah: 1 lembar}
      - {uraian: Fotokopi surat izin usaha jasa konstruksi, jumlah: 2 lembar}
      - {uraian: Fotokopi akta pendirian dan akta perubahan terakhir, jumlah: 2 berkas, keterangan: Disertai pengesahan}
  laporan-analisa-penyedia:
    nomor: 027/11/LAP-ANALISA/PBJ/2020
    tanggal: 2020-04-07
    metode: >-
      Analisa dilakukan dengan membandingkan data pelaku usaha terhadap syarat kualifikasi yang diturunkan dari draf spesifikasi
      teknis, dilengkapi kuesioner kepada pelaku usaha di wilayah Kalimantan Selatan.
    sumber:
      - {nama: SPSE, data: Riwayat pemenang paket sejenis tiga tahun terakhir, tanggal: 2020-04-02}
      - {nama: SIKAP, data: "Izin usaha, pengalaman, tenaga ahli, dan kinerja penyedia", tanggal: 2020-04-02}
      - {nama: Kuesioner analisa pasar, data: Kesanggupan dan kisaran harga dari lima pelaku usaha, tanggal: 2020-04-03}
    syarat_kualifikasi:
      - {uraian: memiliki izin usaha jasa konstruksi bangunan kesehatan subkualifikasi menengah}
      - {uraian: memiliki pengalaman pekerjaan sejenis dalam empat tahun terakhir}
      - {uraian: memiliki kemampuan dasar sekurang-kurangnya sebesar nilai HPS}
    temuan:
      - {uraian: pelaku usaha dengan pengalaman gedung kesehatan bertingkat masih terbatas}
      - {uraian: harga satuan bahan bangunan naik rata-rata 6% dibandingkan tahun sebelumnya}
    pelaku_usaha:
      - {nama: PT Contoh Satu, alamat: "Jalan Rekaan Nomor 11, Paringin", sumber: "SPSE, SIKAP", memenuhi: true}
      - {nama: CV Contoh Dua, alamat: "Jalan Rekaan Nomor 12, Amuntai", sumber: SIKAP, memenuhi: true, keterangan: Izin usaha diperpanjang bulan Januari 2020}
      - {nama: PT Contoh Tiga & Rekan, alamat: "Jalan Rekaan Nomor 13, Barabai", sumber: Kuesioner, memenuhi: true}
      - {nama: CV Contoh Empat, alamat: "Jalan Rekaan Nomor 14, Tanjung", sumber: SIKAP, memenuhi: false, keterangan: Belum memiliki pengalaman pekerjaan sejenis}
    rekomendasi:
      - {uraian: syarat kualifikasi dipertahankan karena tidak membatasi persaingan}
      - {uraian: pengumuman pemilihan dilaksanakan paling lambat bulan Mei agar masa pelaksanaan mencukupi}
  ba-rencana-aksi:
    nomor: 027/14/BA-RENAKSI/PBJ/2020
    tanggal: 2020-04-09
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    hadir:
      - {nama: Nama Pejabat Pembuat Komitmen Contoh, jabatan: Pejabat Pembuat Komitmen, instansi: Dinas Kesehatan}
      - {nama: Nama JF PPBJ Contoh, jabatan: Pengelola Pengadaan Barang/Jasa Ahli Muda, instansi: Bagian Pengadaan Barang dan Jasa}
      - {nama: Nama Perencana Contoh, jabatan: Kepala Subbagian Perencanaan, instansi: Dinas Kesehatan}
    rencana_aksi:
      - {masalah: Pelaku usaha lokal belum memiliki subkualifikasi menengah, aksi: Menyelenggarakan bimbingan pemutakhiran izin usaha dan data SIKAP, penanggung_jawab: Pengelola Pengadaan Barang/Jasa, batas_waktu: 2020-06-30}
      - {masalah: Informasi rencana pengadaan terlambat diketahui pelaku usaha, aksi: Mengumumkan RUP paling lambat bulan Januari, penanggung_jawab: Pejabat Pembuat Komitmen, batas_waktu: 2021-01-29}
    usulan_program:
      - {uraian: bimbingan teknis pelaku usaha kecil dan menengah dua kali setahun}
      - {uraian: penyusunan katalog pelaku usaha menurut jenis pekerjaan dan wilayah}
  surat-edaran-kinerja:
    nomor: 027/20/SE/PBJ/2020
    tanggal: 2020-04-13
    tahun: 2020
    tujuan:
      - {uraian: menyelaraskan pelaksanaan pengadaan dengan tujuan dan area strategis pengadaan barang/jasa}
      - {uraian: menyediakan data kinerja pengadaan yang seragam dari seluruh perangkat daerah}
      - {uraian: menjadi dasar perbaikan proses pengadaan secara berkelanjutan}
    jadwal:
      - {kegiatan: Sosialisasi implementasi pengelolaan kinerja, waktu: Minggu keempat April 2020, pelaksana: Tim Pengelolaan Kelembagaan UKPBJ}
      - {kegiatan: Pemetaan area strategis ke paket pengadaan, waktu: Minggu pertama Mei 2020, pelaksana: Penanggung Jawab Kinerja}
      - {kegiatan: Pelaporan realisasi proses dan rencana aksi, waktu: Paling lambat tanggal 5 setiap bulan, pelaksana: Penanggung Jawab Kinerja}
      - {kegiatan: Rapat evaluasi kinerja, waktu: Setiap akhir triwulan, pelaksana: UKPBJ dan perangkat daerah}
    kewajiban:
      - {uraian: menunjuk seorang Penanggung Jawab Kinerja dan menyampaikan namanya kepada UKPBJ}
      - {uraian: mengisi dan memutakhirkan template data kinerja untuk setiap paket terpilih}
      - {uraian: melaksanakan rencana aksi dan melaporkan realisasinya tepat waktu}
    kepada:
      - {perangkat_daerah: Dinas Kesehatan}
      - {perangkat_daerah: Dinas Pendidikan}
      - {perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang}
      - {perangkat_daerah: Badan Perencanaan Pembangunan Daerah}
  undangan-sosialisasi:
    nomor: 005/22/PBJ/IV/2020
    tanggal: 2020-04-14
    hari_acara: 2020-04-21
    waktu: 08.30 WITA sampai dengan selesai
    tempat: Aula Sekretariat Daerah, Paringin
    agenda:
      - {waktu: 08.30-09.00 WITA, uraian: Registrasi peserta}
      - {waktu: 09.00-09.30 WITA, uraian: Pembukaan dan arahan, pengisi: Kepala Bagian Pengadaan Barang dan Jasa}
      - {waktu: 09.30-11.30 WITA, uraian: Rencana dan target kinerja tahun berjalan serta pengisian template data kinerja, pengisi: Tim Pengelolaan Kelembagaan UKPBJ}
    catatan:
      - {uraian: peserta membawa laptop dan daftar paket pengadaan perangkat daerah}
      - {uraian: kehadiran dikonfirmasi paling lambat tanggal 17 April 2020}
    undangan:
      - {perangkat_daerah: Dinas Kesehatan, wakil: Penanggung Jawab Kinerja dan Pejabat Pembuat Komitmen, jumlah: 2}
      - {perangkat_daerah: Dinas Pendidikan, wakil: Penanggung Jawab Kinerja, jumlah: 1}
      - {perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang, wakil: Penanggung Jawab Kinerja dan Pejabat Pembuat Komitmen, jumlah: 2}
      - {perangkat_daerah: Badan Perencanaan Pembangunan Daerah, wakil: Penanggung Jawab Kinerja, jumlah: 1}
  laporan-kinerja: # dua laporan triwulanan, lalu laporan akhir setelah rapat
    - nomor: 027/61/LAP-KINERJA/PBJ/2020
      tanggal: 2020-07-13
      jenis_laporan: triwulanan
      periode: Triwulan II Tahun 2020
      metode_analisis: perbandingan realisasi terhadap target dan analisis sebab akibat
      tanggal_rapat: 2020-07-15
      capaian:
        - {area: Efisiensi, indikator: Persentase penghematan terhadap HPS, target: "5%", realisasi: "3,8%", capaian: "76%", status: belum tercapai}
        - {area: Ketepatan waktu, indikator: Paket yang diumumkan sesuai jadwal RUP, target: "90%", realisasi: "72%", capaian: "80%", status: belum tercapai}
        - {area: Persaingan, indikator: Rata-rata jumlah penawaran setiap tender, target: 3 penawaran, realisasi: "3,4 penawaran", capaian: "113%", status: tercapai}
      analisis:
        - {uraian: penghematan belum tercapai karena HPS beberapa paket disusun dari satu sumber harga}
        - {uraian: keterlambatan pengumuman disebabkan dokumen persiapan pengadaan yang belum lengkap}
      rekomendasi:
        - {uraian: Menyusun HPS sekurang-kurangnya dari tiga sumber harga, penanggung_jawab: PPK didampingi JF PPBJ, waktu: Mulai Juli 2020}
        - {uraian: Memantau kelengkapan dokumen persiapan pengadaan setiap minggu, penanggung_jawab: Penanggung Jawab Kinerja, waktu: Setiap hari Senin}
    - nomor: 027/118/LAP-KINERJA/PBJ/2020
      tanggal: 2020-10-12
      jenis_laporan: triwulanan
      periode: Triwulan III Tahun 2020
      metode_analisis: perbandingan realisasi terhadap target dan analisis sebab akibat
      tanggal_rapat: 2020-10-14
      capaian: &capaian-akhir
        - {area: Efisiensi, indikator: Persentase penghematan terhadap HPS, target: "5%", realisasi: "5,2%", capaian: "104%", status: tercapai}
        - {area: Ketepatan waktu, indikator: Paket yang diumumkan sesuai jadwal RUP, target: "90%", realisasi: "86%", capaian: "96%", status: waktu terlampaui}
        - {area: Persaingan, indikator: Rata-rata jumlah penawaran setiap tender, target: 3 penawaran, realisasi: "3,6 penawaran", capaian: "120%", status: tercapai}
      analisis: &analisis-akhir
        - {uraian: penyusunan HPS dari tiga sumber harga menaikkan penghematan}
        - {uraian: "paket yang terlambat diumumkan tinggal tiga paket, semuanya karena perubahan anggaran"}
      rekomendasi: &rekomendasi-akhir
        - {uraian: Pemantauan mingguan dilanjutkan sampai akhir tahun anggaran, penanggung_jawab: Penanggung Jawab Kinerja, waktu: Setiap hari Senin}
    - nomor: 027/121/LAP-KINERJA/PBJ/2020
      tanggal: 2020-10-16
      jenis_laporan: triwulanan
      periode: Triwulan III Tahun 2020
      metode_analisis: perbandingan realisasi terhadap target dan analisis sebab akibat
      tanggal_rapat: 2020-10-14
      capaian: *capaian-akhir
      analisis: *analisis-akhir
      rekomendasi: *rekomendasi-akhir
  register-risiko: # register yang sama: identifikasi, analisis, lalu peringkat dan respons
    - nomor: 027/31/REG-RISIKO/PBJ/2020
      tanggal: 2020-04-02
      tahap: identifikasi
      unit: Subbagian Pengelolaan Pengadaan Barang dan Jasa
      penugasan: "Program kerja: pelaksanaan tender paket strategis Tahun Anggaran 2020"
      periode: Tahun 2020
      risiko:
        - {kode: R-PBJ-01, kejadian: Tender gagal karena penawaran kurang dari tiga, penyebab: Syarat kualifikasi terlalu ketat; pengumuman kurang tersebar, dampak: Pelaksanaan pekerjaan mundur sekurang-kurangnya satu bulan}
        - {kode: R-PBJ-02, kejadian: Sanggah peserta dinyatakan benar, penyebab: Kriteria evaluasi ditafsirkan berbeda oleh anggota Pokja, dampak: Evaluasi ulang dan turunnya kepercayaan pelaku usaha}
        - {kode: R-PBJ-03, kejadian: Dokumen pemilihan dibuka sebelum waktunya, penyebab: Hak akses berkas tidak dibatasi, dampak: Persaingan tidak sehat}
    - nomor: 027/32/REG-RISIKO/PBJ/2020
      tanggal: 2020-04-06
      tahap: analisis
      unit: Subbagian Pengelolaan Pengadaan Barang dan Jasa
      penugasan: "Program kerja: pelaksanaan tender paket strategis Tahun Anggaran 2020"
      periode: Tahun 2020
      kriteria: skala 1 sampai dengan 5 menurut Keputusan Komite Risiko Contoh Nomor 1 Tahun 2020
      risiko: &risiko
        - {kode: R-PBJ-01, kejadian: Tender gagal karena penawaran kurang dari tiga, penyebab: Syarat kualifikasi terlalu ketat; pengumuman kurang tersebar, dampak: Pelaksanaan pekerjaan mundur sekurang-kurangnya satu bulan, probabilitas: 4, tingkat_dampak: 4, nilai: 16, pengendalian: Reviu dokumen persiapan pengadaan, peringkat: 1, prioritas: Sangat tinggi, analisis_penyebab: Syarat kualifikasi disalin dari paket lain tanpa analisa ketersediaan pelaku usaha, respons: "Mengurangi risiko: analisa ketersediaan penyedia sebelum syarat ditetapkan"}
        - {kode: R-PBJ-02, kejadian: Sanggah peserta dinyatakan benar, penyebab: Kriteria evaluasi ditafsirkan berbeda oleh anggota Pokja, dampak: Evaluasi ulang dan turunnya kepercayaan pelaku usaha, probabilitas: 3, tingkat_dampak: 4, nilai: 12, pengendalian: Berita acara evaluasi ditandatangani seluruh anggota, peringkat: 2, prioritas: Tinggi, analisis_penyebab: Belum ada pembahasan kriteria sebelum pembukaan penawaran, respons: "Mengurangi risiko: rapat penyamaan persepsi sebelum evaluasi"}
        - {kode: R-PBJ-03, kejadian: Dokumen pemilihan dibuka sebelum waktunya, penyebab: Hak akses berkas tidak dibatasi, dampak: Persaingan tidak sehat, probabilitas: 1, tingkat_dampak: 5, nilai: 5, pengendalian: Kata sandi pada berkas dan catatan akses, peringkat: 3, prioritas: Rendah, analisis_penyebab: Berkas bersama belum berpemilik yang jelas, respons: "Menerima risiko dengan pemantauan catatan akses setiap bulan"}
    - nomor: 027/33/REG-RISIKO/PBJ/2020
      tanggal: 2020-04-08
      unit: Subbagian Pengelolaan Pengadaan Barang dan Jasa
      penugasan: "Program kerja: pelaksanaan tender paket strategis Tahun Anggaran 2020"
      periode: Tahun 2020
      kriteria: skala 1 sampai dengan 5 menurut Keputusan Komite Risiko Contoh Nomor 1 Tahun 2020
      risiko: *risiko
  laporan-konsolidasi-risiko:
    - nomor: 027/70/LAP-RISIKO/PBJ/2020
      tanggal: 2020-06-29
      periode: Triwulan II Tahun 2020
      ringkasan: >-
        Dari tiga risiko yang dikelola, dua risiko turun nilainya setelah penanganan dan satu risiko tetap. Rencana penanganan
        terlaksana enam dari tujuh kegiatan.
      risiko:
        - {kode: R-PBJ-01, kejadian: Tender gagal karena penawaran kurang dari tiga, pemilik: Subbagian Pengelolaan Pengadaan, nilai_semula: 16, nilai_akhir: 12, hasil: Analisa ketersediaan penyedia dilaksanakan pada empat paket, usul: lanjut, alasan: Nilai risiko masih di atas batas toleransi}
        - {kode: R-PBJ-02, kejadian: Sanggah peserta dinyatakan benar, pemilik: Kelompok Kerja Pemilihan, nilai_semula: 12, nilai_akhir: 8, hasil: Rapat penyamaan persepsi dilaksanakan sebelum setiap evaluasi, usul: lanjut, alasan: Baru dilaksanakan pada satu triwulan}
        - {kode: R-PBJ-03, kejadian: Dokumen pemilihan dibuka sebelum waktunya, pemilik: Subbagian LPSE, nilai_semula: 5, nilai_akhir: 5, hasil: Catatan akses dipantau setiap bulan, usul: ditolerir, alasan: Nilai risiko di bawah batas toleransi}
      catatan:
        - {uraian: penanganan R-PBJ-01 bergantung pada ketepatan jadwal PPK}
        - {uraian: belum ada risiko baru yang teridentifikasi}
    - nomor: 027/104/LAP-RISIKO/PBJ/2020
      tanggal: 2020-09-28
      periode: Triwulan III Tahun 2020
      ringkasan: Risiko R-PBJ-01 tidak turun karena penyebabnya berada di luar kewenangan pemilik risiko.
      risiko:
        - {kode: R-PBJ-01, kejadian: Tender gagal karena penawaran kurang dari tiga, pemilik: Subbagian Pengelolaan Pengadaan, nilai_semula: 12, nilai_akhir: 12, hasil: Analisa ketersediaan penyedia belum menjangkau seluruh PPK, usul: eskalasi, alasan: Memerlukan kebijakan yang mengikat seluruh perangkat daerah}
        - {kode: R-PBJ-02, kejadian: Sanggah peserta dinyatakan benar, pemilik: Kelompok Kerja Pemilihan, nilai_semula: 8, nilai_akhir: 4, hasil: Tidak ada sanggah yang dinyatakan benar, usul: ditolerir, alasan: Nilai risiko di bawah batas toleransi}
      catatan:
        - {uraian: "kebijakan analisa ketersediaan penyedia perlu ditetapkan bagi seluruh PPK"}
    - nomor: 027/131/LAP-RISIKO/PBJ/2020
      tanggal: 2020-12-14
      periode: Triwulan IV Tahun 2020
      ringkasan: Setelah penanganan lanjutan seluruh risiko berada di bawah batas toleransi.
      risiko:
        - {kode: R-PBJ-01, kejadian: Tender gagal karena penawaran kurang dari tiga, pemilik: Subbagian Pengelolaan Pengadaan, nilai_semula: 12, nilai_akhir: 6, hasil: Analisa ketersediaan penyedia diwajibkan bagi seluruh PPK, usul: ditolerir, alasan: Nilai risiko di bawah batas toleransi}
      catatan:
        - {uraian: pustaka risiko dimutakhirkan dengan penyebab dan respons yang terbukti efektif}
  surat-permintaan-data:
    nomor: 027/80/LAP/PBJ/2020
    tanggal: 2020-07-01
    kepada:
      - {nama: Kelompok Kerja Pemilihan 1}
      - {nama: Kelompok Kerja Pemilihan 2}
      - {nama: Kelompok Kerja Pemilihan 3}
    periode: Semester I Tahun 2020
    batas_waktu: 2020-07-08
    penyampaian: surel pbj@contoh.example dan salinan cetak
    data_diminta:
      - {uraian: "nama paket, kode tender, perangkat daerah, metode pemilihan, dan jenis pengadaan"}
      - {uraian: "pagu anggaran, HPS, nama penyedia, dan nilai hasil pemilihan"}
      - {uraian: masalah yang dihadapi dan tindak lanjutnya}
  laporan-pelaksanaan-pemilihan: # draf, draf yang diperbaiki, laporan yang disahkan, arsip
    - nomor: 027/86/LAP-PEMILIHAN/PBJ/2020
      tanggal: 2020-07-10
      periode: Semester I Tahun 2020
      daftar_paket: &paket-semester
        - {nama: Pembangunan Gedung Rawat Inap RSUD Contoh, kode_tender: "9876543", perangkat_daerah: Dinas Kesehatan, metode: Tender, jenis: Pekerjaan Konstruksi, pagu: 12000000000, hps: 11500000000, penyedia: PT Contoh Satu, hasil: 11200000000}
        - {nama: Pengadaan Mebel Rawat Inap RSUD Contoh, kode_tender: "9876544", perangkat_daerah: Dinas Kesehatan, metode: Tender, jenis: Barang, pagu: 11500000000, hps: 11400000000, penyedia: CV Contoh Dua, hasil: 11200000000}
        - {nama: Jasa Konsultansi Pengawasan Gedung Rawat Inap, kode_tender: "9876545", perangkat_daerah: Dinas Kesehatan, metode: Seleksi, jenis: Jasa Konsultansi, pagu: 600000000, hps: 585000000, keterangan: Dalam tahap evaluasi penawaran}
      masalah: &masalah-semester
        - {uraian: Dua tender diperpanjang karena penawaran kurang dari tiga, tindak_lanjut: Analisa ketersediaan penyedia dilaksanakan sebelum syarat kualifikasi ditetapkan}
    - nomor: 027/86/LAP-PEMILIHAN/PBJ/2020
      tanggal: 2020-07-13
      periode: Semester I Tahun 2020
      daftar_paket: *paket-semester
      masalah: *masalah-semester
      salinan: &salinan-semester
        - {nama: Sekretaris Daerah Kabupaten Balangan}
        - {nama: Inspektur Kabupaten Balangan}
        - {nama: Kelompok Kerja Pemilihan yang bersangkutan}
    - nomor: 027/86/LAP-PEMILIHAN/PBJ/2020
      tanggal: 2020-07-14
      periode: Semester I Tahun 2020
      daftar_paket: *paket-semester
      masalah: *masalah-semester
      salinan: *salinan-semester
    - nomor: 027/86/LAP-PEMILIHAN/PBJ/2020
      tanggal: 2020-07-14
      periode: Semester I Tahun 2020
      daftar_paket: *paket-semester
      masalah: *masalah-semester
      salinan: *salinan-semester
      tanggal_arsip: 2020-07-15
      tempat_arsip: lemari arsip 3 Bagian Pengadaan Barang dan Jasa
