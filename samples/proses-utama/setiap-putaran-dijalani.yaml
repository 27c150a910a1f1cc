# Setiap SOP rinci yang dapat berputar berputar sekali: spesifikasi ditolak, dokumen tidak lengkap, pekerjaan
# dan administrasi diperbaiki; setiap putaran memakai jawaban berikutnya.
kasus: setiap-putaran-dijalani
sop: proses-utama
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100006"
  nama: Peningkatan Ruas Jalan Kabupaten
  jenis: konstruksi
  pagu: 24750000000
  hps: 24500000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  perlu_asistensi: true
  spek_rab_disetujui: [false, true]
  perlu_pendampingan: true
  dokumen_lengkap: [false, true]
  metode_kualifikasi: pascakualifikasi
  perubahan_dokumen: [hps, kak-spesifikasi]
  ppk_setuju_perubahan: true
  jumlah_penawaran: 1
  jumlah_penawaran_perpanjangan: 4
  ada_sanggah: true
  sanggah_diterima: false
  hasil_disetujui: false
  sepakat: false
  keputusan_pa: menerima
  anggaran_tersedia: true
  hasil_sesuai: [false, true]
  administrasi_sesuai: [false, true]
