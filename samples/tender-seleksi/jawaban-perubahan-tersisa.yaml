# Dua jawaban untuk baris 4 yang hanya dikunjungi sekali: yang pertama dipakai, yang kedua diperingatkan.
kasus: jawaban-perubahan-tersisa
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100003"
  nama: Pengadaan Mobil Ambulans Puskesmas
  jenis: barang
  pagu: 2400000000
  hps: 2352000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perubahan_dokumen:
    - [lainnya]
    - [hps]
  jumlah_penawaran: 3
  ada_sanggah: false
