# Profil Kabupaten Andai. Kabupaten ini, semua orangnya, alamat, nomor, dan lambangnya rekaan.

zona_waktu: WITA

kantor:
  nama: Bagian Pengadaan Barang dan Jasa Sekretariat Daerah Kabupaten Andai
  tempat: Andaijaya
  laman_spse: https://spse.andai.example

kop:
  induk: [PEMERINTAH KABUPATEN ANDAI, SEKRETARIAT DAERAH]
  nama: BAGIAN PENGADAAN BARANG DAN JASA
  alamat:
    - Jalan Pengandaian Nomor 12, Andaijaya, Kode Pos 00000
    - "Telepon (0000) 111111, surel: pbj@andai.example"

logo: logo.png

halaman: # A4
  lebar_mm: 210
  tinggi_mm: 297
  tepi_mm: {atas: 15, bawah: 20, kiri: 25, kanan: 20}
  huruf: {nama: Arial, ukuran: 11}

pejabat:
  kepala_ukpbj:
    nama: Nama Kepala Bagian Andai
    nip: "000000000000000201"
    pangkat: Pembina (IV/a)
    jabatan: Kepala Bagian Pengadaan Barang dan Jasa
  tim_p3dn:
    nama: Nama Ketua Tim P3DN Andai
    nip: "000000000000000202"
    pangkat: Penata Tingkat I (III/d)
    jabatan: Ketua Tim P3DN Kabupaten Andai

nomor:
  pola: "PBJ/{kode}/{urut}/{bulan_romawi}/{tahun}"
  kode: {ba-tkdn: TKDN, bahp: BAHP}

dasar_hukum:
  - teks: Peraturan Presiden Nomor 16 Tahun 2018 tentang Pengadaan Barang/Jasa Pemerintah
    berlaku_sejak: 2018-03-22
  - teks: Peraturan Menteri Perindustrian tentang penghitungan nilai tingkat komponen dalam negeri
    berlaku_sejak: 2011-02-24
    naskah: [ba-tkdn]
