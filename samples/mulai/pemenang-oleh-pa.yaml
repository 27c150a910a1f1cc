# Pagu Rp120 miliar melebihi Rp100 miliar: pemenang ditetapkan oleh Pengguna Anggaran (PA).
# Coba: ubah `pagu` menjadi Rp100.000.000.000. Tepat pada ambang, pemenang ditetapkan oleh Pokja Pemilihan.
kasus: pemenang-oleh-pa
sop: tender-seleksi
regulasi: perbup-balangan-21-2020 # Perbup saja; `berlaku` menambahkan hukum nasional
tanggal: 2020-06-02

fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: tidak

paket:
  nama: Pembangunan Gedung Rumah Sakit Contoh
  jenis: konstruksi
  pagu: Rp120.000.000.000 # ambangnya Rp100 miliar
  hps: Rp99.500.000.000
  perangkat_daerah: Dinas Kesehatan
  lokasi: Kecamatan Paringin Selatan
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  kelompok_kerja: Kelompok Kerja Pemilihan 1
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020 dan 2021 (tahun jamak)
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.26.01.5.2.3
  kode_rup: "25100044"
  kode_tender: "7100044"

penyedia:
  - nama: PT Contoh Tiga Belas
    npwp: "00.131.242.6-735.000"
    alamat: Jalan Contoh Nomor 23, Banjarmasin
    wakil: {nama: Nama Wakil Tiga Belas, jabatan: Direktur}
    penawaran: {nomor: 130/CTB/VI/2020, tanggal: 2020-06-15, harga: Rp95.800.000.000, memenuhi: ya}
  - nama: PT Contoh Empat Belas
    npwp: "00.141.252.7-735.000"
    alamat: Jalan Contoh Nomor 31, Banjarbaru
    wakil: {nama: Nama Wakil Empat Belas, jabatan: Direktur}
    penawaran: {nomor: 44/PEN/2020, tanggal: 2020-06-15, harga: Rp97.200.000.000, memenuhi: ya}
  - nama: PT Contoh Lima Belas
    npwp: "00.151.262.8-735.000"
    alamat: Jalan Contoh Nomor 32, Banjarbaru
    wakil: {nama: Nama Wakil Lima Belas, jabatan: Direktur}
    penawaran: {nomor: 215/CLB/2020, tanggal: 2020-06-15, harga: Rp98.900.000.000, memenuhi: ya}

daftar_hitam: [] # sudah diperiksa; tidak ada yang terdaftar

isian:
  sk-pokja: {nomor: 44 Tahun 2020, tanggal: 2020-05-11}
  dok-pemilihan: {nomor: 027/44/DOKPIL/PBJ/V/2020, tanggal: 2020-05-29}
  jadwal: {} # tabel jadwal pada pengumuman diisi program
  jadwal-pemilihan:
    tahapan:
      - {tahap: Pengumuman tender, mulai: 2020-06-02, selesai: 2020-06-09}
      - {tahap: Pemberian penjelasan, mulai: 2020-06-09, selesai: 2020-06-09}
      - {tahap: Pemasukan penawaran, mulai: 2020-06-10, selesai: 2020-06-16, jam_selesai: "10.00"}
  pengumuman-tender:
    tanggal: 2020-06-02
    uraian_singkat: Pembangunan gedung rumah sakit lima lantai dengan 150 tempat tidur.
    syarat_peserta:
      - uraian: memiliki izin usaha jasa konstruksi bangunan kesehatan, kualifikasi besar
      - uraian: tidak masuk dalam daftar hitam
  bapp:
    tanggal: 2020-06-09
    waktu: 09.00 s.d. 11.00 WITA
    pokok_penjelasan: [{uraian: lingkup pekerjaan}, {uraian: tata cara penyampaian penawaran}]
    tanya_jawab: []
  ba-evaluasi: {tanggal: 2020-06-22}
  ba-klarifikasi-negosiasi:
    tanggal: 2020-06-22
    klarifikasi:
      - {hal: Peralatan utama, penjelasan: Seluruhnya milik sendiri, kesimpulan: Memenuhi syarat}
    alasan_tanpa_negosiasi: pemenang ditentukan menurut harga terendah
  bahp: {tanggal: 2020-06-23, hal_khusus: []}
  ba-penetapan-pemenang: {tanggal: 2020-06-29, tempat: Kantor Dinas Kesehatan}
  pengumuman-pemenang: {tanggal: 2020-06-30}
  laporan-hasil-pemilihan: {tanggal: 2020-07-08}
