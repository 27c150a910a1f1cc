# The second bid is the cheapest, but the first has the typed rank 1.
kasus: uji-4-dearer-wins
sop: tender-seleksi
tanggal: 2020-06-02

fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: tidak

paket:
  nama: Pengadaan Mobil Ambulans Puskesmas
  jenis: barang
  pagu: Rp2.400.000.000
  hps: Rp2.352.000.000
  perangkat_daerah: Dinas Kesehatan
  lokasi: Kecamatan Paringin
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  kelompok_kerja: Kelompok Kerja Pemilihan 1
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.23.11.5.2.3
  kode_rup: "25100041"
  kode_tender: "7100041"

penyedia:
  - nama: PT Contoh Enam
    npwp: "00.666.777.8-735.000"
    alamat: Jalan Contoh Nomor 16, Banjarmasin
    wakil: {nama: Nama Wakil Enam, jabatan: Direktur}
    penawaran: {nomor: 61/PCE/2020, tanggal: 2020-06-15, harga: Rp2.290.000.000, peringkat: 1}
  - nama: PT Contoh Tujuh
    npwp: "00.777.888.9-735.000"
    wakil: {nama: Nama Wakil Tujuh, jabatan: Direktur}
    penawaran: {nomor: 77/PEN/VI/2020, tanggal: 2020-06-15, harga: Rp2.100.000.000, peringkat: 2}
  - nama: PT Contoh Delapan
    npwp: "00.888.999.0-735.000"
    wakil: {nama: Nama Wakil Delapan, jabatan: Direktur}
    penawaran: {nomor: 8/CD-P/2020, tanggal: 2020-06-15, harga: Rp2.341.000.000, peringkat: 3}

daftar_hitam: []

isian:
  sk-pokja: {nomor: 41 Tahun 2020, tanggal: 2020-05-11}
  dok-pemilihan: {nomor: 027/41/DOKPIL/PBJ/V/2020, tanggal: 2020-05-29}
  jadwal: {}
  jadwal-pemilihan:
    tahapan:
      - {tahap: Pengumuman tender, mulai: 2020-06-02, selesai: 2020-06-09}
      - {tahap: Pemberian penjelasan, mulai: 2020-06-09, selesai: 2020-06-09}
      - {tahap: Pemasukan penawaran, mulai: 2020-06-10, selesai: 2020-06-16, jam_selesai: "10.00"}
  pengumuman-tender:
    tanggal: 2020-06-02
    uraian_singkat: Pengadaan empat unit mobil ambulans beserta kelengkapan medisnya.
    syarat_peserta:
      - uraian: memiliki izin usaha perdagangan kendaraan bermotor
      - uraian: tidak masuk dalam daftar hitam
  bapp:
    tanggal: 2020-06-09
    waktu: 09.00 s.d. 11.00 WITA
    pokok_penjelasan: [{uraian: spesifikasi kendaraan}, {uraian: tata cara penyampaian penawaran}]
    tanya_jawab: []
  ba-evaluasi: {tanggal: 2020-06-22, tanggal_pembukaan: 2020-06-16}
  ba-klarifikasi-negosiasi:
    tanggal: 2020-06-22
    klarifikasi:
      - {hal: Jadwal pengiriman, penjelasan: Dikirim dalam 90 hari kalender, kesimpulan: Memenuhi syarat}
    alasan_tanpa_negosiasi: pemenang ditentukan menurut harga terendah
  bahp: {tanggal: 2020-06-23, hal_khusus: []}
  ba-penetapan-pemenang: {tanggal: 2020-06-23}
  pengumuman-pemenang: {tanggal: 2020-06-24, sanggah_mulai: 2020-06-25, sanggah_akhir: 2020-07-01}
  laporan-hasil-pemilihan: {tanggal: 2020-07-02}
