# Satu rupiah di atas Rp100.000.000.000 sudah ditetapkan PA/KPA.
# Baris 11: "Paket barang / Konstruksi / Jasa lainnya diatas 100 M ... ditetapkan PA / KPA".
kasus: pagu-100-miliar-lebih-satu-rupiah-ditetapkan-pa
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100006"
  nama: Pembangunan Jembatan Kabupaten
  jenis: konstruksi
  pagu: 100000000001
  hps: 99500000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
