# Tiga peserta setelah perpanjangan, tetapi seorang gugur dalam pembuktian (baris 9 huruf b), beserta data
# semua naskahnya, dari pengumuman prakualifikasi sampai dengan laporan kegagalan kepada PPK.
kasus: gagal-dengan-laporan-lengkap
sop: prakualifikasi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01

paket:
  kode_rup: "25100007"
  kode_tender: "7100007"
  nama: Jasa Konsultansi Pengawasan Rehabilitasi Jaringan Irigasi
  jenis: konsultansi
  pagu: 780000000
  hps: 765500000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
  metode_pemilihan: Seleksi, prakualifikasi, kualitas dan biaya
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.03.1.03.01.24.10.5.2.3
  lokasi: Kecamatan Lampihong, Kabupaten Balangan
  kelompok_kerja: Kelompok Kerja Pemilihan 2

pejabat:
  ppk:
    nama: Nama PPK Pekerjaan Umum Contoh
    nip: "000000000000000202"
    pangkat: Penata (III/c)
    jabatan: Pejabat Pembuat Komitmen Bidang Sumber Daya Air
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
    kualifikasi: {lulus: true, nilai: "86,00"}
    pembuktian:
      wakil: Nama Wakil Satu
      dokumen: Akta pendirian, izin usaha, dan kontrak pengalaman sejenis
      sesuai: true
  - nama: PT Contoh Dua Konsultan
    npwp: "00.222.333.4-735.000"
    nib: "0000000000022"
    alamat: Jalan Contoh Nomor 12, Banjarbaru
    wakil: {nama: Nama Wakil Dua, jabatan: Direktur}
    kualifikasi: {lulus: true, nilai: "81,40"}
    pembuktian:
      wakil: Nama Wakil Dua
      dokumen: Akta pendirian, izin usaha, dan kontrak pengalaman sejenis
      sesuai: true
  - nama: CV Contoh Sembilan Konsultan
    npwp: "00.999.000.1-735.000"
    nib: "0000000000099"
    alamat: Jalan Contoh Nomor 19, Tanjung
    wakil: {nama: Nama Wakil Sembilan, jabatan: Direktur}
    kualifikasi: {lulus: true, nilai: "78,10"}
    pembuktian:
      wakil: Nama Wakil Sembilan
      dokumen: Akta pendirian, izin usaha, dan kontrak pengalaman sejenis
      sesuai: false
      alasan: Kontrak asli pengalaman sejenis tidak dapat ditunjukkan

fakta:
  jumlah_peserta: 2
  jumlah_peserta_perpanjangan: 3
  jumlah_lulus: 2

isian:
  sk-pokja:
    nomor: 28 Tahun 2020
    tanggal: 2020-03-30
  pengumuman-prakualifikasi:
    nomor: 027/33/PENG-PRAKUAL/PBJ/IV/2020
    tanggal: 2020-04-02
    uraian_singkat: Pengawasan rehabilitasi jaringan irigasi sepanjang delapan kilometer beserta bangunan pelengkapnya.
    syarat_kualifikasi:
      - uraian: memiliki izin usaha jasa konsultansi bidang pengawasan rekayasa
      - uraian: berpengalaman melaksanakan pekerjaan sejenis dalam sepuluh tahun terakhir
    unduh_mulai: 2020-04-02
    unduh_selesai: 2020-04-12
    unggah_mulai: 2020-04-06
    unggah_selesai: 2020-04-13
  ba-evaluasi-kualifikasi:
    nomor: 027/38/BA-EVAKUAL/PBJ/IV/2020
    tanggal: 2020-04-20
    tempat: Ruang Pokja Pemilihan
    persyaratan:
      - uraian: izin usaha jasa konsultansi bidang pengawasan rekayasa
      - uraian: pengalaman pekerjaan sejenis dalam sepuluh tahun terakhir
  ba-pembuktian:
    nomor: 027/40/BA-PEMBUKTIAN/PBJ/IV/2020
    tanggal: 2020-04-22
    tempat: Ruang Pokja Pemilihan
  ba-penetapan-kualifikasi:
    nomor: 027/40/BA-PENETAPAN-KUAL/PBJ/IV/2020
    tanggal: 2020-04-22
    tempat: Ruang Pokja Pemilihan
  laporan-prakualifikasi-gagal:
    nomor: 027/41/LAP-PRAKUAL/PBJ/IV/2020
    tanggal: 2020-04-23
    kronologi:
      - tahapan: Pengumuman prakualifikasi
        tanggal: 2020-04-02
      - tahapan: Batas akhir pertama pemasukan dokumen kualifikasi
        tanggal: 2020-04-13
        keterangan: Dua peserta
      - tahapan: Batas akhir setelah perpanjangan
        tanggal: 2020-04-17
        keterangan: Tiga peserta
      - tahapan: Evaluasi dokumen kualifikasi
        tanggal: 2020-04-20
      - tahapan: Pembuktian kualifikasi
        tanggal: 2020-04-22
        keterangan: Dua peserta lulus
    usul_tindak_lanjut:
      - uraian: mereviu kembali persyaratan pengalaman sejenis
      - uraian: melaksanakan prakualifikasi ulang
