# Setelan kuorum_penawaran berlaku juga bagi SOP rinci; jumlah peserta tidak ditanyakan pada pascakualifikasi.
# Konsultansi di atas 10 M ditetapkan PA/KPA (tender-seleksi baris 11).
kasus: setelan-lokal-satu-penawaran-dengan-jawaban-tersisa
sop: proses-utama
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
parameter: {kuorum_penawaran: 1}
paket:
  kode_rup: "25100002"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  metode_pemilihan: Seleksi
  pagu: 10500000000
  hps: 10320000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perlu_asistensi: false
  spek_rab_disetujui: true
  perlu_pendampingan: false
  dokumen_lengkap: true
  metode_kualifikasi: pascakualifikasi
  jumlah_peserta: 3
  perubahan_dokumen: []
  jumlah_penawaran: 1
  ada_sanggah: false
  hasil_disetujui: true
  anggaran_tersedia: true
  hasil_sesuai: true
  administrasi_sesuai: true
