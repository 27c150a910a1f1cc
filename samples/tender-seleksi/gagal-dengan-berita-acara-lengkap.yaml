# Penawaran tetap dua setelah perpanjangan, maka "tender/seleksi dinyatakan gagal" (baris 9 huruf b),
# beserta data naskahnya dan naskah pelengkap berita acara tender gagal, yang tidak disebut baris mana pun.
kasus: gagal-dengan-berita-acara-lengkap
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-06-15

paket:
  kode_rup: "25100031"
  kode_tender: "7100031"
  nama: Rehabilitasi Jembatan Gantung Desa Contoh
  jenis: konstruksi
  pagu: 850000000
  hps: 840000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.03.1.03.01.15.02.5.2.3
  lokasi: Desa Contoh, Kecamatan Awayan
  kelompok_kerja: Kelompok Kerja Pemilihan 1

pejabat:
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

fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 1
  jumlah_penawaran_perpanjangan: 2

isian:
  sk-pokja:
    nomor: 38 Tahun 2020
    tanggal: 2020-06-03
  dok-pemilihan:
    nomor: 027/51/DOKPIL/PBJ/VI/2020
    tanggal: 2020-06-10
  pengumuman-tender:
    nomor: 027/53/PENG-TENDER/PBJ/VI/2020
    tanggal: 2020-06-15
    uraian_singkat: Rehabilitasi jembatan gantung sepanjang 40 meter.
    syarat_peserta:
      - uraian: memiliki izin usaha jasa konstruksi subklasifikasi jembatan
      - uraian: tidak masuk dalam daftar hitam
    jadwal:
      - tahapan: Pendaftaran dan pengunduhan dokumen pemilihan
        mulai: 2020-06-15
        selesai: 2020-06-23
      - tahapan: Pemberian penjelasan
        mulai: 2020-06-18
        selesai: 2020-06-18
        waktu: 10.00-11.00
      - tahapan: Pemasukan penawaran
        mulai: 2020-06-19
        selesai: 2020-06-24
        waktu: sampai 10.00
  bapp:
    nomor: 027/55/BAPP/PBJ/VI/2020
    tanggal: 2020-06-18
    tempat: aplikasi SPSE
    waktu: 10.00 s.d. 11.00 WITA
    pokok_penjelasan:
      - uraian: lingkup pekerjaan dan kondisi lapangan
      - uraian: tata cara penyampaian penawaran
    tanya_jawab: []
  ba-tender-gagal:
    nomor: 027/58/BA-GAGAL/PBJ/VI/2020
    tanggal: 2020-06-26
    tempat: Ruang Pokja Pemilihan
    tindak_lanjut:
      - uraian: melaporkan kegagalan tender kepada Pejabat Pembuat Komitmen dan Kepala Bagian Pengadaan Barang dan Jasa
      - uraian: meninjau kembali Harga Perkiraan Sendiri dan persyaratan peserta bersama Pejabat Pembuat Komitmen
      - uraian: mengumumkan tender ulang
