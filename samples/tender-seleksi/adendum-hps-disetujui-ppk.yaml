# Perubahan HPS memerlukan persetujuan PPK (baris 4), dan PPK menyetujuinya.
# Baris 5 huruf a: "Jika PPK menyetujui perubahan tersebut maka dilakukan adendum".
kasus: adendum-hps-disetujui-ppk
sop: tender-seleksi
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
  perubahan_dokumen: [hps]
  ppk_setuju_perubahan: true
  jumlah_penawaran: 4
  ada_sanggah: false
