# Pagu Rp8 miliar tidak melebihi Rp100 miliar: pemenang ditetapkan oleh Pokja Pemilihan.
# Coba: ubah `pagu` menjadi Rp100.000.000.001. Di atas ambang, pemenang ditetapkan oleh PA.
# Naskah finalnya lalu menanyakan jarak pagu itu dari HPS; tulis jawabannya di bawah `alasan`.
kasus: pemenang-oleh-pokja
sop: tender-seleksi
regulasi: perbup-balangan-21-2020 # Perbup saja; `berlaku` menambahkan hukum nasional
tanggal: 2020-06-02

fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: tidak

paket:
  nama: Pembangunan Gedung Puskesmas Contoh
  jenis: konstruksi
  pagu: Rp8.000.000.000 # ambangnya Rp100 miliar
  hps: Rp7.900.000.000
  perangkat_daerah: Dinas Kesehatan
  lokasi: Kecamatan Awayan
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  kelompok_kerja: Kelompok Kerja Pemilihan 1
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.25.01.5.2.3
  kode_rup: "25100043"
  kode_tender: "7100043"

penyedia:
  - nama: PT Contoh Sepuluh
    npwp: "00.101.202.3-735.000"
    alamat: Jalan Contoh Nomor 20, Banjarmasin
    wakil: {nama: Nama Wakil Sepuluh, jabatan: Direktur}
    penawaran: {nomor: 21/CSP/VI/2020, tanggal: 2020-06-15, harga: Rp7.580.000.000, memenuhi: ya}
  - nama: PT Contoh Sebelas
    npwp: "00.111.222.4-735.000"
    alamat: Jalan Contoh Nomor 31, Banjarbaru
    wakil: {nama: Nama Wakil Sebelas, jabatan: Direktur}
    penawaran: {nomor: 88/PCS/2020, tanggal: 2020-06-15, harga: Rp7.710.000.000, memenuhi: ya}
  - nama: PT Contoh Dua Belas
    npwp: "00.121.232.5-735.000"
    alamat: Jalan Contoh Nomor 32, Banjarbaru
    wakil: {nama: Nama Wakil Dua Belas, jabatan: Direktur}
    penawaran:
      nomor: 12/CDB/2020
      tanggal: 2020-06-15
      harga: Rp7.420.000.000
      gugur: Peralatan utama yang ditawarkan tidak memenuhi persyaratan
      tahap_gugur: teknis

daftar_hitam: [] # sudah diperiksa; tidak ada yang terdaftar

isian:
  sk-pokja: {nomor: 43 Tahun 2020, tanggal: 2020-05-11}
  dok-pemilihan: {nomor: 027/43/DOKPIL/PBJ/V/2020, tanggal: 2020-05-29}
  jadwal: {} # tabel jadwal pada pengumuman diisi program
  jadwal-pemilihan:
    tahapan:
      - {tahap: Pengumuman tender, mulai: 2020-06-02, selesai: 2020-06-09}
      - {tahap: Pemberian penjelasan, mulai: 2020-06-09, selesai: 2020-06-09}
      - {tahap: Pemasukan penawaran, mulai: 2020-06-10, selesai: 2020-06-16, jam_selesai: "10.00"}
  pengumuman-tender:
    tanggal: 2020-06-02
    uraian_singkat: Pembangunan gedung puskesmas dua lantai seluas 1.200 meter persegi.
    syarat_peserta:
      - uraian: memiliki izin usaha jasa konstruksi bangunan kesehatan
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
  ba-penetapan-pemenang: {tanggal: 2020-06-23}
  pengumuman-pemenang: {tanggal: 2020-06-24}
  laporan-hasil-pemilihan: {tanggal: 2020-07-02}
