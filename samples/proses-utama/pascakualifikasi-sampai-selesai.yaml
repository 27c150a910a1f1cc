# Dari baris 1 sampai Selesai tanpa prakualifikasi: baris 5 langsung menjalankan SOP tender/seleksi.
kasus: pascakualifikasi-sampai-selesai
sop: proses-utama
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100003"
  nama: Pengadaan Mobil Ambulans Puskesmas
  jenis: barang
  pagu: 2400000000
  hps: 2352000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perlu_asistensi: false
  spek_rab_disetujui: true
  perlu_pendampingan: false
  dokumen_lengkap: true
  metode_kualifikasi: pascakualifikasi
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
  hasil_disetujui: true
  anggaran_tersedia: true
  hasil_sesuai: true
  administrasi_sesuai: true
