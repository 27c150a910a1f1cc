# Barang: dari laporan hasil pemilihan sampai berita acara pemeriksaan administratif tanpa hambatan.
# Baris 10 angka 2: "Penerbitan Surat Perintah Pengiriman (SPP) untuk pengadaan barang".
kasus: barang-dikirim-dengan-spp
sop: pelaksanaan-kontrak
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
  hasil_disetujui: true
  anggaran_tersedia: true
  hasil_sesuai: true
  administrasi_sesuai: true
