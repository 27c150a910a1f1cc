# Dengan prakualifikasi: baris 5 menjalankan SOP prakualifikasi, lalu SOP tender/seleksi.
kasus: prakualifikasi-sampai-selesai
sop: proses-utama
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100002"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  pagu: 1250000000
  hps: 1198000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perlu_asistensi: true
  spek_rab_disetujui: true
  perlu_pendampingan: true
  dokumen_lengkap: true
  metode_kualifikasi: prakualifikasi
  jumlah_peserta: 4
  jumlah_lulus: 3
  perubahan_dokumen: [lainnya]
  jumlah_penawaran: 3
  ada_sanggah: false
  hasil_disetujui: true
  anggaran_tersedia: true
  hasil_sesuai: true
  administrasi_sesuai: true
