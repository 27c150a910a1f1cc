# Satu jawaban yang kosong dalam daftar jawaban: pada baris 4 tidak ada yang diubah.
kasus: perubahan-dokumen-satu-jawaban-kosong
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
    - []
  jumlah_penawaran: 3
  ada_sanggah: false
