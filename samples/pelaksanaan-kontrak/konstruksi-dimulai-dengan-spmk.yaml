# Baris 10 angka 1: "Penerbitan Surat Perintah Mulai Kerja (SPMK) untuk pengadaan konstruksi, konsultasi dan
# jasa lainnya." Paket ini konstruksi.
kasus: konstruksi-dimulai-dengan-spmk
sop: pelaksanaan-kontrak
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100001"
  nama: Pembangunan Gedung Rawat Inap RSUD
  jenis: konstruksi
  pagu: 18500000000
  hps: 18250000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  hasil_disetujui: true
  anggaran_tersedia: true
  hasil_sesuai: true
  administrasi_sesuai: true
