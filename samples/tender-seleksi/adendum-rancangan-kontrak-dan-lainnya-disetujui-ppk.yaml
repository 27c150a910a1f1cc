# Rancangan kontrak diubah bersama hal lain: persetujuan PPK tetap diperlukan (baris 4, tafsir AN-23).
kasus: adendum-rancangan-kontrak-dan-lainnya-disetujui-ppk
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
  perubahan_dokumen: [rancangan-kontrak, lainnya]
  ppk_setuju_perubahan: true
  jumlah_penawaran: 3
  ada_sanggah: false
