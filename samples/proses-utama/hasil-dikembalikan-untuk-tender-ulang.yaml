# PA/KPA menolak hasil pemilihan (pelaksanaan kontrak baris 5); proses utama berakhir dengan status kembali.
kasus: hasil-dikembalikan-untuk-tender-ulang
sop: proses-utama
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
  perlu_asistensi: false
  spek_rab_disetujui: true
  perlu_pendampingan: false
  dokumen_lengkap: true
  metode_kualifikasi: pascakualifikasi
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
  hasil_disetujui: false
  sepakat: false
  keputusan_pa: tender-ulang
