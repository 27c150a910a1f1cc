# Profil Kota Umpama. Kota ini, semua orangnya, alamat, dan nomornya rekaan.

zona_waktu: WITA

kantor:
  nama: Bagian Pengadaan Barang dan Jasa Sekretariat Daerah Kota Umpama
  tempat: Umpama
  laman_spse: https://spse.umpama.example

kop:
  induk: [PEMERINTAH KOTA UMPAMA, SEKRETARIAT DAERAH]
  nama: BAGIAN PENGADAAN BARANG DAN JASA
  alamat:
    - Jalan Perumpamaan Nomor 8, Umpama, Kode Pos 00000
    - "Telepon (0000) 222222, surel: pbj@umpama.example"

halaman: # A4
  lebar_mm: 210
  tinggi_mm: 297
  tepi_mm: {atas: 15, bawah: 20, kiri: 25, kanan: 20}
  huruf: {nama: Arial, ukuran: 11}

kelompok_kerja:
  Kelompok Kerja Pemilihan I:
    - {nama: Nama Ketua Pokja Umpama, nip: "000000000000000401", pangkat: Penata (III/c), jabatan: Ketua}
    - {nama: Nama Sekretaris Pokja Umpama, nip: "000000000000000402", pangkat: Penata (III/c), jabatan: Sekretaris}
    - {nama: Nama Anggota Pokja Umpama, nip: "000000000000000403", pangkat: Penata (III/c), jabatan: Anggota}

nomor:
  pola: "027/{urut}/{kode}/{tahun}"
  kode: {surat-harga-rendah: POKJA-I}
