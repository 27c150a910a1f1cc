# Pagu konsultansi tepat Rp10.000.000.000 belum "di atas 10 M" (baris 11, tafsir AN-35).
kasus: konsultansi-tepat-10-miliar-ditetapkan-pokja
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100002"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  pagu: 10000000000
  hps: 9875000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
