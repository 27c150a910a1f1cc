# Satu rupiah di atas Rp10.000.000.000 sudah ditetapkan PA/KPA.
# Baris 11: "... dan konsultasi di atas 10 M ditetapkan PA / KPA".
kasus: konsultansi-10-miliar-lebih-satu-rupiah-ditetapkan-pa
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100002"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  pagu: 10000000001
  hps: 9875000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
