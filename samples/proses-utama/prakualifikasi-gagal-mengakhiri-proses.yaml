# Prakualifikasi yang gagal mengakhiri proses utama: SOP tender/seleksi tidak dijalankan, baris 8 menutupnya.
kasus: prakualifikasi-gagal-mengakhiri-proses
sop: proses-utama
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100007"
  nama: Jasa Konsultansi Pengawasan Rehabilitasi Jaringan Irigasi
  jenis: konsultansi
  pagu: 780000000
  hps: 765500000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  perlu_asistensi: false
  spek_rab_disetujui: true
  perlu_pendampingan: false
  dokumen_lengkap: true
  metode_kualifikasi: prakualifikasi
  jumlah_peserta: 1
  jumlah_peserta_perpanjangan: 2
