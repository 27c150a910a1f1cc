# Profil LPSE. Kantor ini, semua orangnya, alamat, dan nomornya rekaan.

kantor:
  nama: LPSE Kabupaten Andai
  tempat: Misalsari
  laman_spse: "-"

kop:
  induk: [PEMERINTAH KABUPATEN ANDAI]
  nama: LPSE
  alamat:
    - Jalan Umpama Nomor 3, Misalsari, Kode Pos 00000

halaman: # A4
  lebar_mm: 210
  tinggi_mm: 297
  tepi_mm: {atas: 15, bawah: 20, kiri: 25, kanan: 20}
  huruf: {nama: Arial, ukuran: 11}

pejabat:
  helpdesk: {nama: Nama Helpdesk, nip: "000000000000000401", jabatan: Helpdesk, pangkat: Penata}
  verifikator: {nama: Nama Verifikator, nip: "000000000000000402", jabatan: Verifikator, pangkat: Penata}
nomor:
  pola: "{urut}/LPSE/{tahun}"
