kasus: paket-lama
sop: persiapan-pemilihan
tanggal: 2020-06-02
paket:
  kode_rup: '25100008'
  kode_tender: '7100008'
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  pagu: 12000000000
  hps: 11500000000
  perangkat_daerah: Dinas Kesehatan
  metode_pemilihan: Seleksi, prakualifikasi, kualitas dan biaya
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.26.05.5.2.3
  lokasi: RSUD, Jalan Contoh Nomor 5, Paringin
  kelompok_kerja: Kelompok Kerja Pemilihan 2
fakta:
  dokumen_lengkap:
  - false
  - true
  metode_kualifikasi: prakualifikasi
pejabat:
  pa:
    nama: Nama PA Contoh
    nip: '000000000000000101'
    pangkat: Pembina Utama Muda (IV/c)
    jabatan: Kepala Dinas Kesehatan selaku Pengguna Anggaran
    sk: Keputusan Bupati Nomor 188.45/1/Kum Tahun 2020 tanggal 2 Januari 2020
    alamat: Jalan Contoh Nomor 2, Paringin
    instansi: Dinas Kesehatan
  ppk:
    nama: Nama PPK Contoh
    nip: '000000000000000102'
    pangkat: Penata Tingkat I (III/d)
    jabatan: Pejabat Pembuat Komitmen Dinas Kesehatan
    sk: Keputusan Pengguna Anggaran Nomor 800/10/Dinkes/2020 tanggal 13 Januari 2020
    alamat: Jalan Contoh Nomor 2, Paringin
    instansi: Dinas Kesehatan
  pjphp_pphp:
    nama: Nama PjPHP Dinas Kesehatan Contoh
    nip: '000000000000000103'
    pangkat: Penata Muda Tingkat I (III/b)
    jabatan: Pejabat Pemeriksa Hasil Pekerjaan
    sk: Keputusan Pengguna Anggaran Nomor 800/11/Dinkes/2020 tanggal 13 Januari 2020
  kepala_ukpbj:
    nama: Nama Kepala Bagian Contoh
    nip: '000000000000000001'
    pangkat: Pembina (IV/a)
    jabatan: Kepala Bagian Pengadaan Barang dan Jasa
  pokja:
  - nama: Nama Ketua Pokja Contoh
    nip: '000000000000000111'
    pangkat: Penata (III/c)
    jabatan: Ketua
    sertifikat: CONTOH-0000111
  - nama: Nama Sekretaris Pokja Contoh
    nip: '000000000000000112'
    pangkat: Penata Muda Tingkat I (III/b)
    jabatan: Sekretaris
    sertifikat: CONTOH-0000112
  - nama: Nama Anggota Pokja Contoh
    nip: '000000000000000113'
    pangkat: Penata Muda (III/a)
    jabatan: Anggota
    sertifikat: CONTOH-0000113
isian:
  permohonan-pemilihan:
    nomor: 600/214/PPK-Dinkes/VI/2020
    tanggal: 2020-06-08
    rka_dpa: DPA Dinas Kesehatan Nomor 900/12/DPA/2020 tanggal 2 Januari 2020
    waktu_penggunaan: rancangan diperlukan pada bulan Desember 2020 untuk pembangunan Tahun Anggaran 2021
  sk-pokja:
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
      catatan: Telah dilengkapi
    - uraian: Harga perkiraan sendiri
      sesuai: true
    - uraian: Rancangan kontrak
      sesuai: true
  penetapan-metode:
    nomor: 027/65/BA-METODE/PBJ/VI/2020
    tanggal: 2020-06-18
    tempat: Ruang Pokja Pemilihan
    pertimbangan:
    - uraian: pekerjaan dilaksanakan oleh badan usaha jasa konsultansi yang berpengalaman merencanakan bangunan rumah sakit
    - uraian: mutu usulan teknis menentukan hasil pekerjaan, sedangkan lingkup, tenaga ahli, dan waktunya dapat diuraikan
        dalam kerangka acuan kerja
    metode_evaluasi: Kualitas dan biaya
    metode_penyampaian: Dua file
  jadwal-pemilihan:
    nomor: 027/65/JADWAL/PBJ/VI/2020
    tanggal: 2020-06-18
    zona_waktu: WITA
    tahapan:
    - tahap: Pengumuman prakualifikasi dan unduh dokumen kualifikasi
      mulai: 2020-06-22
      selesai: 2020-06-30
      jenis_hari: kerja
    - tahap: Pemasukan dokumen kualifikasi
      mulai: 2020-06-24
      selesai: 2020-07-01
      jenis_hari: kerja
    - tahap: Evaluasi dokumen kualifikasi
      mulai: 2020-07-02
      selesai: 2020-07-06
      jenis_hari: kerja
    - tahap: Pembuktian kualifikasi
      mulai: 2020-07-08
      jam_mulai: '09.00'
      selesai: 2020-07-08
      jam_selesai: '12.00'
      jenis_hari: kerja
    - tahap: Penetapan dan pengumuman hasil kualifikasi
      mulai: 2020-07-09
      selesai: 2020-07-10
      jenis_hari: kerja
    - tahap: Masa sanggah kualifikasi
      mulai: 2020-07-10
      selesai: 2020-07-14
      jenis_hari: kerja
    - tahap: Undangan seleksi dan unduh dokumen pemilihan
      mulai: 2020-07-15
      selesai: 2020-07-22
      jenis_hari: kerja
    - tahap: Pemberian penjelasan
      mulai: 2020-07-16
      jam_mulai: '09.00'
      selesai: 2020-07-16
      jam_selesai: '11.00'
      jenis_hari: kerja
      keterangan: Melalui SPSE
    - tahap: Pemasukan penawaran
      mulai: 2020-07-20
      selesai: 2020-07-24
      jam_selesai: '10.00'
      jenis_hari: kalender
    - tahap: Pembukaan dan evaluasi penawaran
      mulai: 2020-07-24
      selesai: 2020-08-03
      jenis_hari: kerja
    - tahap: Klarifikasi dan negosiasi
      mulai: 2020-08-04
      selesai: 2020-08-04
      jenis_hari: kerja
    - tahap: Penetapan dan pengumuman pemenang
      mulai: 2020-08-05
      selesai: 2020-08-06
      jenis_hari: kerja
    - tahap: Masa sanggah
      mulai: 2020-08-07
      selesai: 2020-08-13
      jenis_hari: kerja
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
