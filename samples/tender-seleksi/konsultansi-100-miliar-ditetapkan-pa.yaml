# Jasa konsultansi Rp100.000.000.000 jauh di atas ambangnya, 10 M: PA/KPA yang menetapkan (baris 11). Bahwa nilainya
# tepat sebesar ambang paket lain tidak berarti apa-apa baginya.
kasus: konsultansi-100-miliar-ditetapkan-pa
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100006"
  nama: Manajemen Konstruksi Kawasan Perkantoran Kabupaten
  jenis: konsultansi
  pagu: 100000000000
  hps: 99500000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
