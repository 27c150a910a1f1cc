# Anggaran tidak tersedia pada pelaksanaan kontrak (baris 7), maka seluruh proses dibatalkan.
kasus: kontrak-dibatalkan-tanpa-anggaran
sop: proses-utama
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100005"
  nama: Jasa Kebersihan Gedung Kantor Pemerintah Daerah
  jenis: jasa-lainnya
  pagu: 1850000000
  hps: 1812000000
  perangkat_daerah: Sekretariat Daerah
fakta:
  perlu_asistensi: false
  spek_rab_disetujui: true
  perlu_pendampingan: false
  dokumen_lengkap: true
  metode_kualifikasi: pascakualifikasi
  perubahan_dokumen: []
  jumlah_penawaran: 5
  ada_sanggah: false
  hasil_disetujui: true
  anggaran_tersedia: false
