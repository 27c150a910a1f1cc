# Jawaban yang sendirinya daftar boleh ditulis sebagai daftar jawaban, satu untuk setiap kunjungan baris 4.
kasus: perubahan-dokumen-daftar-dalam-daftar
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
  perubahan_dokumen:
    - [hps, rancangan-kontrak]
  ppk_setuju_perubahan: [true]
  jumlah_penawaran: [3]
  ada_sanggah: [false]
