# Rancangan kontrak final (baris 6), pengecekan anggaran (baris 7), perintah perbaikan administrasi (baris 17), dan
# jawabannya (baris 18) dibuat atas permintaan. Pemeriksaan ulangnya masih ditunggu.
kasus: naskah-anggaran-dan-perbaikan-administrasi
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
  anggaran_tersedia: ya
  hasil_sesuai: ya
  administrasi_sesuai: [tidak]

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
  rancangan-kontrak: {diminta: ya, nomor: 600/144/PPK-Dinkes/V/2020, tanggal: 2020-05-20}
  cek-anggaran:
    diminta: ya
    nomor: 600/146/PPK-Dinkes/V/2020
    tanggal: 2020-05-27
    dpa: DPA Nomor 900/12/DPA/2020 tanggal 2 Januari 2020
    anggaran: Rp420.000.000
  belanja: {jenis: jasa biasa}
  kontrak:
    nomor: 600/150/KONTRAK/PPK-Dinkes/VI/2020
    tanggal: 2020-06-02
    lingkup: pengembangan sistem informasi puskesmas, pemasangannya, dan pelatihan penggunanya
    mulai: 2020-06-03
    masa_hari: 90
    rekening: {bank: Bank Contoh Cabang Banjarbaru, nomor: "0000000202"}
    jaminan:
      - {jenis: pelaksanaan, penerbit: PT Penjaminan Contoh, nomor: JP-0000202, nilai: 19800000, mulai: 2020-06-02, selesai: 2020-09-14}
  spmk: {nomor: 600/151/PPK-Dinkes/VI/2020, tanggal: 2020-06-03}
  ba-pemeriksaan-hasil:
    nomor: 600/222/PPK-Dinkes/VIII/2020
    tanggal: 2020-08-27
    permohonan_nomor: 44/CDP/VIII/2020
    permohonan_tanggal: 2020-08-26
    hasil_periksa:
      - {uraian: Sistem informasi puskesmas, volume_kontrak: 1 paket, volume_diterima: 1 paket, mutu: Sesuai dengan kerangka acuan kerja, sesuai: ya}
  bast:
    nomor: 600/224/PPK-Dinkes/VIII/2020
    tanggal: 2020-08-28
    hasil_pekerjaan: [{uraian: Sistem informasi puskesmas, volume: 1 paket}]
  sp-pemeriksaan-administratif: {nomor: 800/61/SP/Dinkes/IX/2020, tanggal: 2020-09-01}
  hasil-periksa-administratif:
    nomor: 800/63/LK/Dinkes/IX/2020
    tanggal: 2020-09-03
    dokumen_diperiksa:
      - {tahap: Pemilihan penyedia, dokumen: Laporan hasil pemilihan, ada: ya, sesuai: ya}
      - {tahap: Pelaksanaan kontrak, dokumen: Laporan bulan Juli, ada: tidak, catatan: Belum dilampirkan}
      - {tahap: Serah terima, dokumen: Daftar hadir pelatihan, ada: ya, sesuai: tidak, catatan: Belum ditandatangani pelatih}
  sp-perbaikan-administrasi: {diminta: ya, nomor: 800/65/SP/Dinkes/IX/2020, tanggal: 2020-09-04, batas_perbaikan: 2020-09-09}
  perbaikan-administrasi:
    diminta: ya
    nomor: 600/231/PPK-Dinkes/IX/2020
    tanggal: 2020-09-08
    perbaikan: [{tindakan: Laporan telah dilampirkan}, {tindakan: Daftar hadir telah ditandatangani pelatih}]
