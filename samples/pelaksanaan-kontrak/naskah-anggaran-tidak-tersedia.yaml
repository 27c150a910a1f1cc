# Anggarannya tidak tersedia (baris 7 huruf b), menurut lembar pengecekan yang dibuat atas permintaan.
kasus: naskah-anggaran-tidak-tersedia
sop: pelaksanaan-kontrak
regulasi: perbup-balangan-21-2020
tanggal: 2020-05-18

paket:
  kode_rup: "25100021"
  kode_tender: "7100021"
  nama: Pengembangan Sistem Informasi Puskesmas
  jenis: jasa-lainnya
  pagu: 420000000
  hps: 412500000
  perangkat_daerah: Dinas Kesehatan
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.16.21.5.2.2
  lokasi: Dinas Kesehatan dan enam puskesmas
  kelompok_kerja: Kelompok Kerja Pemilihan 1

penyedia:
  - nama: CV Contoh Dua Puluh
    npwp: "00.202.303.4-735.000"
    nib: "0000000000202"
    alamat: Jalan Contoh Nomor 40, Banjarbaru
    email: cv.dua.puluh@contoh.example
    wakil: {nama: Nama Wakil Dua Puluh, jabatan: Direktur}
    penawaran: {nomor: 21/CDP/IV/2020, tanggal: 2020-04-16, harga: 396000000, peringkat: 1}
    pkp: true

fakta:
  hasil_disetujui: ya
  anggaran_tersedia: tidak

isian:
  sk-pokja: {nomor: 24 Tahun 2020, tanggal: 2020-03-16}
  ba-penetapan-pemenang: {nomor: 027/51/BA-PENETAPAN/PBJ/V/2020, tanggal: 2020-05-04}
  laporan-hasil-pemilihan:
    nomor: 027/58/LHP/PBJ/V/2020
    tanggal: 2020-05-15
    kronologi:
      - {tahapan: Pengumuman tender, tanggal: 2020-04-06}
      - {tahapan: Pembukaan penawaran, tanggal: 2020-04-17}
      - {tahapan: Penetapan pemenang, tanggal: 2020-05-04}
    sanggah: []
  tembusan-hasil: {nomor: 027/59/HASIL/PBJ/V/2020, tanggal: 2020-05-18}
  keputusan-reviu-hasil:
    nomor: 600/141/PPK-Dinkes/V/2020
    tanggal: 2020-05-19
    butir_reviu:
      - {uraian: Kesesuaian proses pemilihan dengan dokumen pemilihan, sesuai: ya}
      - {uraian: Kewajaran harga penetapan terhadap HPS, sesuai: ya}
  sppbj:
    nomor: 600/143/PPK-Dinkes/V/2020
    tanggal: 2020-05-20
    jaminan_nilai: 19800000
    jaminan_hari: 104
    batas_tanda_tangan: 2020-06-10
  cek-anggaran:
    diminta: ya
    nomor: 600/146/PPK-Dinkes/V/2020
    tanggal: 2020-05-27
    dpa: DPA Perubahan Nomor 900/31/DPPA/2020 tanggal 26 Mei 2020
    anggaran: Rp120.000.000
    keterangan: Sebagian anggaran kegiatan dialihkan untuk penanganan wabah.
  ba-pembatalan: {tanggal: 2020-05-28}
