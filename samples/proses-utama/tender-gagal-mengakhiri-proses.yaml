# Tender yang gagal (baris 9 SOP tender/seleksi) mengakhiri proses utama tanpa pelaksanaan kontrak.
kasus: tender-gagal-mengakhiri-proses
sop: proses-utama
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100004"
  nama: Pengadaan Komputer Laboratorium SMP
  jenis: barang
  pagu: 3600000000
  hps: 3540000000
  perangkat_daerah: Dinas Pendidikan
fakta:
  perlu_asistensi: false
  spek_rab_disetujui: true
  perlu_pendampingan: false
  dokumen_lengkap: true
  metode_kualifikasi: pascakualifikasi
  perubahan_dokumen: []
  jumlah_penawaran: 2
  jumlah_penawaran_perpanjangan: 2
