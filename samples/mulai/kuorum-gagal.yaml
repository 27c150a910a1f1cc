# Hanya dua penawaran masuk, juga setelah diperpanjang: tender gagal.
# Kuorum tiga penawaran adalah tafsir atas Perbup (AN-34); menurut Perpres 16/2018, dua penawaran sudah cukup.
kasus: kuorum-gagal
sop: tender-seleksi
tanggal: 2020-06-02

fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 2 # kuorumnya 3
  jumlah_penawaran_perpanjangan: 2

paket:
  nama: Pengadaan Mobil Puskesmas Keliling
  jenis: barang
  pagu: Rp900.000.000
  hps: Rp880.000.000
  perangkat_daerah: Dinas Kesehatan
  lokasi: Kecamatan Halong
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  kelompok_kerja: Kelompok Kerja Pemilihan 1
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.23.12.5.2.3
  kode_rup: "25100042"
  kode_tender: "7100042"

isian:
  sk-pokja: {nomor: 42 Tahun 2020, tanggal: 2020-05-11}
  dok-pemilihan: {nomor: 027/42/DOKPIL/PBJ/V/2020, tanggal: 2020-05-29}
  jadwal: {} # tabel jadwal pada pengumuman diisi program
  jadwal-pemilihan:
    tahapan:
      - {tahap: Pengumuman tender, mulai: 2020-06-02, selesai: 2020-06-09}
      - {tahap: Pemberian penjelasan, mulai: 2020-06-09, selesai: 2020-06-09}
      - {tahap: Pemasukan penawaran, mulai: 2020-06-10, selesai: 2020-06-16, jam_selesai: "10.00"}
  pengumuman-tender:
    tanggal: 2020-06-02
    uraian_singkat: Pengadaan dua unit mobil puskesmas keliling berpenggerak empat roda.
    syarat_peserta:
      - uraian: memiliki izin usaha perdagangan kendaraan bermotor
      - uraian: tidak masuk dalam daftar hitam
  bapp:
    tanggal: 2020-06-09
    waktu: 09.00 s.d. 11.00 WITA
    pokok_penjelasan: [{uraian: spesifikasi kendaraan}, {uraian: tata cara penyampaian penawaran}]
    tanya_jawab: []
  ba-tender-gagal:
    tanggal: 2020-06-18
    tempat: Ruang Pokja Pemilihan
    tindak_lanjut:
      - uraian: melaporkan kegagalan tender kepada Pejabat Pembuat Komitmen
      - uraian: mengumumkan tender ulang
