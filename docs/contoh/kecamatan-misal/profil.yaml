# Profil Kecamatan Misal. Kecamatan ini, semua orangnya, alamat, dan nomornya rekaan.

zona_waktu: WITA

kantor:
  nama: Kecamatan Misal Kabupaten Andai
  tempat: Misalsari
  laman_spse: "-"

kop:
  induk: [PEMERINTAH KABUPATEN ANDAI]
  nama: KECAMATAN MISAL
  alamat:
    - Jalan Umpama Nomor 3, Misalsari, Kode Pos 00000

halaman: # A4
  lebar_mm: 210
  tinggi_mm: 297
  tepi_mm: {atas: 15, bawah: 20, kiri: 25, kanan: 20}
  huruf: {nama: Arial, ukuran: 11}

pejabat:
  camat:
    nama: Nama Camat Misal
    nip: "000000000000000301"
    pangkat: Pembina (IV/a)
    jabatan: Camat Misal

nomor:
  pola: "{kode}/{urut}/{tahun}"
  kode: {surat-izin-cuti: "851"}
