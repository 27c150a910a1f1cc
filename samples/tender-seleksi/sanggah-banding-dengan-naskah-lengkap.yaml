# Peserta menyanggah (baris 13 huruf b dan 14), lalu mengajukan sanggah banding yang dijawab KPA.
# Kedua jawaban adalah naskah pelengkap: diminta oleh isian kasus, tidak disebut baris mana pun.
kasus: sanggah-banding-dengan-naskah-lengkap
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-07-27

paket:
  kode_rup: "25100032"
  kode_tender: "7100032"
  nama: Pembangunan Jembatan Sungai Contoh
  jenis: konstruksi
  pagu: 12000000000
  hps: 11800000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.03.1.03.01.15.02.5.2.3
  lokasi: Kecamatan Paringin Selatan
  kelompok_kerja: Kelompok Kerja Pemilihan 1

pejabat:
  kpa:
    nama: Nama KPA Pekerjaan Umum Contoh
    nip: "000000000000000131"
    pangkat: Pembina Tingkat I (IV/b)
    jabatan: Kepala Bidang Bina Marga selaku Kuasa Pengguna Anggaran
  ppk:
    nama: Nama PPK Pekerjaan Umum Contoh
    nip: "000000000000000132"
    pangkat: Penata Tingkat I (III/d)
    jabatan: Pejabat Pembuat Komitmen Dinas Pekerjaan Umum dan Penataan Ruang
    alamat: Jalan Contoh Nomor 4, Paringin
  kepala_ukpbj:
    nama: Nama Kepala Bagian Contoh
    nip: "000000000000000001"
    pangkat: Pembina (IV/a)
    jabatan: Kepala Bagian Pengadaan Barang dan Jasa
  pokja:
    - nama: Nama Ketua Pokja Satu
      nip: "000000000000000121"
      pangkat: Penata (III/c)
      jabatan: Ketua
      sertifikat: CONTOH-0000121
    - nama: Nama Anggota Pokja Satu
      nip: "000000000000000122"
      pangkat: Penata Muda (III/a)
      jabatan: Anggota
      sertifikat: CONTOH-0000122
    - nama: Nama Anggota Pokja Dua
      nip: "000000000000000123"
      pangkat: Penata Muda (III/a)
      jabatan: Anggota
      sertifikat: CONTOH-0000123

penyedia:
  - nama: PT Contoh Sepuluh
    npwp: "00.101.202.3-735.000"
    nib: "0000000000101"
    alamat: Jalan Contoh Nomor 20, Banjarmasin
    wakil: {nama: Nama Wakil Sepuluh, jabatan: Direktur Utama}
    penawaran:
      nomor: 210/CSP/VIII/2020
      tanggal: 2020-08-12
      harga: 11420000000
      peringkat: 1
  - nama: PT Contoh Sebelas
    npwp: "00.111.222.4-735.000"
    nib: "0000000000111"
    alamat: Jalan Contoh Nomor 21, Banjarbaru
    wakil: {nama: Nama Wakil Sebelas, jabatan: Direktur}
    penawaran:
      nomor: 88/PCS/2020
      tanggal: 2020-08-13
      harga: 11530000000
      peringkat: 2
  - nama: CV Contoh Dua Belas
    npwp: "00.121.232.5-735.000"
    nib: "0000000000121"
    alamat: Jalan Contoh Nomor 22, Amuntai
    wakil: {nama: Nama Wakil Dua Belas, jabatan: Direktur}
    penawaran:
      nomor: 12/CDB-PEN/2020
      tanggal: 2020-08-13
      harga: 10990000000
      gugur: Metode pelaksanaan pekerjaan pondasi tidak memenuhi persyaratan
      tahap_gugur: teknis

fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: true
  sanggah_diterima: false

isian:
  sk-pokja:
    nomor: 49 Tahun 2020
    tanggal: 2020-07-15
  dok-pemilihan:
    nomor: 027/82/DOKPIL/PBJ/VII/2020
    tanggal: 2020-07-22
  pengumuman-tender:
    nomor: 027/86/PENG-TENDER/PBJ/VII/2020
    tanggal: 2020-07-27
    uraian_singkat: Pembangunan jembatan beton bertulang sepanjang 60 meter beserta jalan pendekatnya.
    syarat_peserta:
      - uraian: memiliki izin usaha jasa konstruksi subklasifikasi jembatan
      - uraian: memiliki pengalaman pekerjaan sejenis dalam empat tahun terakhir
      - uraian: tidak masuk dalam daftar hitam
    jadwal:
      - tahapan: Pendaftaran dan pengunduhan dokumen pemilihan
        mulai: 2020-07-27
        selesai: 2020-08-12
      - tahapan: Pemberian penjelasan
        mulai: 2020-08-04
        selesai: 2020-08-04
        waktu: 10.00-11.30
      - tahapan: Pemasukan penawaran
        mulai: 2020-08-05
        selesai: 2020-08-13
        waktu: sampai 10.00
      - tahapan: Pembukaan dan evaluasi penawaran
        mulai: 2020-08-13
        selesai: 2020-08-24
  bapp:
    nomor: 027/96/BAPP/PBJ/VIII/2020
    tanggal: 2020-08-04
    tempat: aplikasi SPSE
    waktu: 10.00 s.d. 11.30 WITA
    pokok_penjelasan:
      - uraian: lingkup pekerjaan dan kondisi tanah di lokasi
      - uraian: persyaratan metode pelaksanaan pekerjaan pondasi
    tanya_jawab:
      - peserta: PT Contoh Sebelas
        pertanyaan: Apakah pondasi tiang pancang dapat diganti dengan tiang bor?
        jawaban: Tidak, jenis pondasi sesuai dengan gambar rencana.
  ba-evaluasi:
    nomor: 027/104/BA-EVALUASI/PBJ/VIII/2020
    tanggal: 2020-08-24
    tempat: Ruang Pokja Pemilihan
    tanggal_pembukaan: 2020-08-13
    kertas_kerja: kertas kerja evaluasi penawaran yang tersimpan pada SPSE
  ba-klarifikasi-negosiasi:
    nomor: 027/105/BA-KLARIFIKASI/PBJ/VIII/2020
    tanggal: 2020-08-24
    tempat: Ruang Pokja Pemilihan
    klarifikasi:
      - hal: Kapasitas alat pancang
        penjelasan: Alat pancang milik sendiri dengan kapasitas sesuai syarat
        kesimpulan: Memenuhi syarat
    alasan_tanpa_negosiasi: pemenang ditentukan menurut harga terendah di antara dua penawaran yang memenuhi syarat
  bahp:
    nomor: 027/106/BAHP/PBJ/VIII/2020
    tanggal: 2020-08-25
    tempat: Ruang Pokja Pemilihan
    ringkasan:
      - tahapan: Pembukaan penawaran
        tanggal: 2020-08-13
        hasil: Tiga penawaran dapat dibuka
      - tahapan: Evaluasi penawaran
        tanggal: 2020-08-24
        hasil: Dua penawaran memenuhi syarat dan satu penawaran gugur
    hal_khusus:
      - uraian: satu peserta menanyakan penggantian jenis pondasi, yang tidak dapat disetujui
  ba-penetapan-pemenang:
    nomor: 027/107/BA-PENETAPAN/PBJ/VIII/2020
    tanggal: 2020-08-25
    tempat: Ruang Pokja Pemilihan
  pengumuman-pemenang:
    nomor: 027/108/PENG/PBJ/VIII/2020
    tanggal: 2020-08-26
    sanggah_mulai: 2020-08-27
    sanggah_akhir: 2020-09-02
  laporan-hasil-pemilihan:
    nomor: 027/121/LHP/PBJ/IX/2020
    tanggal: 2020-09-25
    kronologi:
      - tahapan: Pengumuman tender
        tanggal: 2020-07-27
      - tahapan: Penetapan pemenang
        tanggal: 2020-08-25
      - tahapan: Jawaban sanggah
        tanggal: 2020-09-04
      - tahapan: Jawaban sanggah banding
        tanggal: 2020-09-23
        keterangan: Dijawab Kuasa Pengguna Anggaran
    sanggah:
      - penyanggah: CV Contoh Dua Belas
        pokok: Keberatan atas gugurnya penawaran pada evaluasi teknis
        jawaban: Sanggah dan sanggah banding tidak benar; metode pelaksanaan pekerjaan pondasi tidak memenuhi persyaratan.
  jawaban-sanggah:
    nomor: 027/112/JAWAB-SANGGAH/PBJ/IX/2020
    tanggal: 2020-09-04
    penyanggah: CV Contoh Dua Belas
    alamat_penyanggah: Jalan Contoh Nomor 22, Amuntai
    nomor_sanggah: 15/CDB/IX/2020
    tanggal_sanggah: 2020-09-01
    pokok_sanggah:
      - uraian: Penawaran digugurkan meskipun metode pelaksanaan pekerjaan pondasi telah disampaikan.
        jawaban: Metode yang disampaikan memakai tiang bor, sedangkan gambar rencana mensyaratkan tiang pancang.
        benar: false
      - uraian: Harga penawaran penyanggah lebih rendah daripada harga penawaran pemenang.
        jawaban: Harga hanya dibandingkan di antara penawaran yang memenuhi persyaratan administrasi dan teknis.
        benar: false
    benar: false
  jawaban-sanggah-banding:
    nomor: 600/401/JSB/PUPR/IX/2020
    tanggal: 2020-09-23
    penyanggah: CV Contoh Dua Belas
    alamat_penyanggah: Jalan Contoh Nomor 22, Amuntai
    nomor_sanggah_banding: 17/CDB/IX/2020
    tanggal_sanggah_banding: 2020-09-09
    nomor_jawaban_sanggah: 027/112/JAWAB-SANGGAH/PBJ/IX/2020
    tanggal_jawaban_sanggah: 2020-09-04
    jaminan_nilai: 118000000
    pokok_sanggah:
      - uraian: Jawaban sanggah tidak mempertimbangkan kesetaraan tiang bor dan tiang pancang.
        jawaban: Dokumen pemilihan tidak membuka penggantian jenis pondasi, dan hal itu telah dijelaskan pada pemberian penjelasan.
        benar: false
    benar: false
