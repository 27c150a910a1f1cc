# Pagu tepat Rp100.000.000.000 bukan "diatas 100 M", maka Pokja yang menetapkan (baris 11, tafsir AN-35).
kasus: pagu-tepat-100-miliar-ditetapkan-pokja
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100006"
  nama: Pembangunan Jembatan Kabupaten
  jenis: konstruksi
  pagu: 100000000000
  hps: 99500000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
