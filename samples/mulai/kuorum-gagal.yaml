# Hanya dua penawaran masuk, juga setelah diperpanjang: tender gagal.
# Kuorum tiga penawaran adalah tafsir atas Perbup (AN-34); menurut Perpres 16/2018, dua penawaran sudah cukup.

# Coba: ubah `jumlah_penawaran_perpanjangan` menjadi 3, dan kuorum terpenuhi. Untuk mendapat naskah pemenangnya,
# hapus tanda # pada penyedia ketiga, lalu hapus `ba-tender-gagal` di akhir berkas ini.
kasus: kuorum-gagal
sop: tender-seleksi
regulasi: perbup-balangan-21-2020 # Perbup saja; `berlaku` menambahkan hukum nasional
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

penyedia:
  - nama: PT Contoh Enam
    npwp: "00.666.777.8-735.000"
    alamat: Jalan Contoh Nomor 16, Banjarmasin
    wakil: {nama: Nama Wakil Enam, jabatan: Direktur}
    penawaran: {nomor: 61/PCE/2020, tanggal: 2020-06-15, harga: Rp850.000.000, memenuhi: ya}
  - nama: PT Contoh Tujuh
    npwp: "00.777.888.9-735.000"
    alamat: Jalan Contoh Nomor 31, Banjarbaru
    wakil: {nama: Nama Wakil Tujuh, jabatan: Direktur}
    penawaran: {nomor: 77/PEN/VI/2020, tanggal: 2020-06-15, harga: Rp862.000.000, memenuhi: ya}
#  - nama: PT Contoh Delapan
#    npwp: "00.888.999.0-735.000"
#    alamat: Jalan Contoh Nomor 32, Banjarbaru
#    wakil: {nama: Nama Wakil Delapan, jabatan: Direktur}
#    penawaran: {nomor: 8/CD-P/2020, tanggal: 2020-06-15, harga: Rp871.000.000, memenuhi: ya}

daftar_hitam: [] # sudah diperiksa; tidak ada yang terdaftar

isian:
  sk-pokja: {nomor: 42 Tahun 2020, tanggal: 2020-05-11}
  dok-pemilihan: {nomor: 027/42/DOKPIL/PBJ/V/2020, tanggal: 2020-05-29}
  jadwal: {perpanjangan_penawaran: 2020-06-18} # tabel jadwal pada pengumuman diisi program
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
  ba-klarifikasi-negosiasi: # ini dan bahp hanya dipakai bila kuorum terpenuhi
    klarifikasi:
      - {hal: Jadwal pengiriman, penjelasan: Dikirim dalam 90 hari kalender, kesimpulan: Memenuhi syarat}
    alasan_tanpa_negosiasi: pemenang ditentukan menurut harga terendah
  bahp: {hal_khusus: []}
  ba-tender-gagal:
    tanggal: 2020-06-18
    tempat: Ruang Pokja Pemilihan
    tindak_lanjut:
      - uraian: melaporkan kegagalan tender kepada Pejabat Pembuat Komitmen
      - uraian: mengumumkan tender ulang
