# From samples/mulai/pemenang-oleh-pa.yaml. The PA has not answered.
kasus: uji-award-unanswered
sop: tender-seleksi
tanggal: 2026-11-03

regulasi: berlaku
fakta:
  tanggal_pengumuman: 2026-11-03
  pemilik_manfaat_sama: tidak
  sebab_gagal: tidak-ada
  penawaran_lulus: lainnya
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: tidak

paket:
  nama: Pembangunan Gedung Rumah Sakit Contoh
  jenis: konstruksi
  pagu: Rp120.000.000.000
  hps: Rp118.500.000.000
  perangkat_daerah: Dinas Kesehatan
  lokasi: Kecamatan Paringin Selatan
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  kelompok_kerja: Kelompok Kerja Pemilihan 1
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2026 dan 2027 (tahun jamak)
  tahun_anggaran: 2026
  kode_rekening: 1.02.1.02.01.26.01.5.2.3
  kode_rup: "25100044"
  kode_tender: "7100044"

penyedia:
  - nama: PT Contoh Tiga Belas
    npwp: "00.131.242.6-735.000"
    alamat: Jalan Contoh Nomor 23, Banjarmasin
    wakil: {nama: Nama Wakil Tiga Belas, jabatan: Direktur}
    penawaran: {nomor: 130/CTB/VI/2026, tanggal: 2026-11-16, harga: Rp113.800.000.000, peringkat: 1, memenuhi: ya}
    pembuktian: {sesuai: ya}
  - nama: PT Contoh Empat Belas
    npwp: "00.141.252.7-735.000"
    wakil: {nama: Nama Wakil Empat Belas, jabatan: Direktur}
    penawaran: {nomor: 44/PEN/2026, tanggal: 2026-11-16, harga: Rp115.200.000.000, peringkat: 2, memenuhi: ya}
    pembuktian: {sesuai: ya}
  - nama: PT Contoh Lima Belas
    npwp: "00.151.262.8-735.000"
    wakil: {nama: Nama Wakil Lima Belas, jabatan: Direktur}
    penawaran: {nomor: 215/CLB/2026, tanggal: 2026-11-16, harga: Rp116.900.000.000, peringkat: 3, memenuhi: ya}
    pembuktian: {sesuai: ya}

daftar_hitam: []

isian:
  sk-pokja: {nomor: 44 Tahun 2026, tanggal: 2026-10-12}
  dok-pemilihan: {nomor: 027/44/DOKPIL/PBJ/X/2026, tanggal: 2026-10-30}
  jadwal: {}
  jadwal-pemilihan:
    tahapan:
      - {tahap: Pengumuman tender, mulai: 2026-11-03, selesai: 2026-11-10}
      - {tahap: Pemberian penjelasan, mulai: 2026-11-10, selesai: 2026-11-10}
      - {tahap: Pemasukan penawaran, mulai: 2026-11-11, selesai: 2026-11-17, jam_selesai: "10.00"}
  pengumuman-tender:
    tanggal: 2026-11-03
    uraian_singkat: Pembangunan gedung rumah sakit lima lantai dengan 150 tempat tidur.
    syarat_peserta:
      - uraian: memiliki izin usaha jasa konstruksi bangunan kesehatan, kualifikasi besar
      - uraian: tidak masuk dalam daftar hitam
  bapp:
    tanggal: 2026-11-10
    waktu: 09.00 s.d. 11.00 WITA
    pokok_penjelasan: [{uraian: lingkup pekerjaan}, {uraian: tata cara penyampaian penawaran}]
    tanya_jawab: []
  ba-evaluasi: {tanggal: 2026-11-23, tanggal_pembukaan: 2026-11-17}
  ba-klarifikasi-negosiasi:
    tanggal: 2026-11-23
    klarifikasi:
      - {hal: Peralatan utama, penjelasan: Seluruhnya milik sendiri, kesimpulan: Memenuhi syarat}
    alasan_tanpa_negosiasi: pemenang ditentukan menurut harga terendah
  bahp: {tanggal: 2026-11-24, hal_khusus: []}
  ba-penetapan-pemenang: {tanggal: 2026-11-30, tempat: Kantor Dinas Kesehatan}
  pengumuman-pemenang: {tanggal: 2026-12-01, sanggah_mulai: 2026-12-02, sanggah_akhir: 2026-12-08}
  laporan-hasil-pemilihan: {tanggal: 2026-12-09}
