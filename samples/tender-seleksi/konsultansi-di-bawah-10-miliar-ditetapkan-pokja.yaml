# Konsultansi di bawah ambangnya ditetapkan Pokja (baris 11).
kasus: konsultansi-di-bawah-10-miliar-ditetapkan-pokja
sop: tender-seleksi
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
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
