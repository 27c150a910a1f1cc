# Dari surat perjanjian sampai pembayaran terakhir: uang muka, dua termin, denda empat hari, dan retensi. Data kontrak diketik
# sekali, dalam `isian.kontrak`; jumlah, potongan, pajak, denda, dan sisanya dihitung.
kasus: kontrak-sampai-pembayaran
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

pejabat:
  pa:
    nama: Nama PA Contoh
    nip: "000000000000000101"
    pangkat: Pembina Utama Muda (IV/c)
    jabatan: Kepala Dinas Kesehatan selaku Pengguna Anggaran
    alamat: Jalan Contoh Nomor 2, Paringin
  ppk:
    nama: Nama PPK Contoh
    nip: "000000000000000102"
    pangkat: Penata Tingkat I (III/d)
    jabatan: Pejabat Pembuat Komitmen Dinas Kesehatan
    sk: Keputusan Pengguna Anggaran Nomor 800/10/Dinkes/2020 tanggal 13 Januari 2020
    alamat: Jalan Contoh Nomor 2, Paringin
  pokja:
    - {nama: Nama Ketua Pokja Satu, nip: "000000000000000121", pangkat: Penata (III/c), jabatan: Ketua, sertifikat: CONTOH-0000121}
    - {nama: Nama Anggota Pokja Satu, nip: "000000000000000122", pangkat: Penata Muda (III/a), jabatan: Anggota, sertifikat: CONTOH-0000122}
    - {nama: Nama Anggota Pokja Dua, nip: "000000000000000123", pangkat: Penata Muda (III/a), jabatan: Anggota, sertifikat: CONTOH-0000123}

penyedia:
  - nama: CV Contoh Dua Puluh
    npwp: "00.202.303.4-735.000"
    nib: "0000000000202"
    alamat: Jalan Contoh Nomor 40, Banjarbaru
    email: cv.dua.puluh@contoh.example
    wakil: {nama: Nama Wakil Dua Puluh, jabatan: Direktur}
    penawaran: {nomor: 21/CDP/IV/2020, tanggal: 2020-04-16, harga: 396000000, peringkat: 1}
    pkp: true
    perorangan: false

fakta:
  hasil_disetujui: ya
  anggaran_tersedia: ya
  hasil_sesuai: ya
  administrasi_sesuai: ya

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

  # Diketik sekali, dibaca semua naskah sesudahnya.
  kontrak:
    nomor: 600/150/KONTRAK/PPK-Dinkes/VI/2020
    tanggal: 2020-06-02
    nilai: 396000000
    lingkup: pengembangan sistem informasi puskesmas, pemasangannya, dan pelatihan penggunanya
    mulai: 2020-06-03
    selesai: 2020-08-31
    masa_hari: 90
    denda: 1‰ (satu permil) dari nilai kontrak
    barang:
      - {uraian: Analisis kebutuhan dan rancangan sistem, kuantitas: 1, satuan: paket, harga_satuan: 99000000}
      - {uraian: Pembuatan aplikasi, kuantitas: 1, satuan: paket, harga_satuan: 198000000}
      - {uraian: Pemasangan dan pelatihan, kuantitas: 6, satuan: puskesmas, harga_satuan: 16500000}
    termin:
      - {tahapan: Rancangan sistem disetujui dan aplikasi dapat diuji, persen: 40}
      - {tahapan: Aplikasi dipasang di enam puskesmas dan diserahterimakan, persen: 60}
    uang_muka_persen: 20
    pemeliharaan_hari: 90
    rekening: {bank: Bank Contoh Cabang Banjarbaru, nomor: "0000000202"}
    jaminan:
      - {jenis: pelaksanaan, penerbit: PT Penjaminan Contoh, nomor: JP-0000202, nilai: 19800000, mulai: 2020-06-02, selesai: 2020-09-14}
      - {jenis: uang muka, penerbit: PT Penjaminan Contoh, nomor: JUM-0000202, nilai: 79200000, mulai: 2020-06-08, selesai: 2020-09-14}
    termin_terakhir: prestasi pekerjaan
    denda_dari: nilai seluruh kontrak

  spmk: {nomor: 600/151/PPK-Dinkes/VI/2020, tanggal: 2020-06-03}
  surat-jaminan:
    - {nomor: 600/147/PPK-Dinkes/V/2020, tanggal: 2020-05-28, jawaban_penerbit: benar}
    - {nomor: 600/154/PPK-Dinkes/VI/2020, tanggal: 2020-06-09, jawaban_penerbit: benar}
  ba-uang-muka:
    nomor: 600/157/PPK-Dinkes/VI/2020
    tanggal: 2020-06-12
    permohonan: 27/CDP/VI/2020 tanggal 8 Juni 2020
    rencana:
      - {uraian: Peladen dan perangkat jaringan, jumlah: 52000000}
      - {uraian: Honorarium analis bulan pertama, jumlah: 27200000}
  ba-pemeriksaan-termin:
    - nomor: 600/188/PPK-Dinkes/VII/2020
      tanggal: 2020-07-20
      tempat: Kantor Dinas Kesehatan
      permohonan: 33/CDP/VII/2020 tanggal 15 Juli 2020
      pekerjaan: [{kini: 100}, {kini: 40}, {kini: 0}]
      rencana: 42,5
      catatan_mutu: rancangan disetujui; fungsi pendaftaran dan rekam medis berjalan baik dalam pengujian
    - nomor: 600/231/PPK-Dinkes/IX/2020
      tanggal: 2020-09-08
      tempat: Puskesmas Paringin
      permohonan: 45/CDP/IX/2020 tanggal 4 September 2020
      pekerjaan: [{kini: 100}, {kini: 100}, {kini: 100}]
      rencana: 100
      catatan_mutu: semua fungsi berjalan baik di enam puskesmas
  ba-pemeriksaan-hasil:
    nomor: 600/232/PPK-Dinkes/IX/2020
    tanggal: 2020-09-08
    tempat: Puskesmas Paringin
    permohonan_nomor: 44/CDP/IX/2020
    permohonan_tanggal: 2020-09-04
    hasil_periksa:
      - {uraian: Pembuatan aplikasi, volume_kontrak: 1 paket, volume_diterima: 1 paket, mutu: Sesuai dengan kerangka acuan kerja, sesuai: ya}
      - {uraian: Pemasangan dan pelatihan, volume_kontrak: 6 puskesmas, volume_diterima: 6 puskesmas, mutu: Sesuai dengan kerangka acuan kerja, sesuai: ya}
      - {uraian: Analisis kebutuhan dan rancangan sistem, volume_kontrak: 1 paket, volume_diterima: 1 paket, mutu: Sesuai dengan kerangka acuan kerja, sesuai: ya}
  bast:
    nomor: 600/234/PPK-Dinkes/IX/2020
    tanggal: 2020-09-10
    tempat: Kantor Dinas Kesehatan
    masa_pemeliharaan: 90 (sembilan puluh) hari kalender sejak serah terima
    hasil_pekerjaan:
      - {uraian: Pembuatan aplikasi, volume: 1 paket}
      - {uraian: Pemasangan dan pelatihan, volume: 6 puskesmas}
      - {uraian: Analisis kebutuhan dan rancangan sistem, volume: 1 paket}
  perhitungan-denda: {nomor: 600/235/PPK-Dinkes/IX/2020, tanggal: 2020-09-10}
  penyerahan-ke-pa: {nomor: 600/237/PPK-Dinkes/IX/2020, tanggal: 2020-09-11}
  ba-pembayaran: # cukup surat permohonannya; yang ketiga membayar retensi setelah masa pemeliharaan
    - {nomor: 600/191/PPK-Dinkes/VII/2020, tanggal: 2020-07-22, tagihan: 34/CDP/VII/2020 tanggal 21 Juli 2020}
    - {nomor: 600/240/PPK-Dinkes/IX/2020, tanggal: 2020-09-14, tagihan: 46/CDP/IX/2020 tanggal 11 September 2020}
    - {nomor: 600/302/PPK-Dinkes/XII/2020, tanggal: 2020-12-14, tagihan: 61/CDP/XII/2020 tanggal 10 Desember 2020}

  sp-pemeriksaan-administratif: {nomor: 800/61/SP/Dinkes/IX/2020, tanggal: 2020-09-14}
  hasil-periksa-administratif:
    nomor: 800/63/LK/Dinkes/IX/2020
    tanggal: 2020-09-16
    dokumen_diperiksa:
      - {tahap: Pemilihan penyedia, dokumen: Laporan hasil pemilihan, ada: ya, sesuai: ya}
      - {tahap: Pelaksanaan kontrak, dokumen: "Kontrak, jaminan, dan berita acara pembayaran", ada: ya, sesuai: ya}
      - {tahap: Serah terima, dokumen: Berita acara pemeriksaan dan serah terima, ada: ya, sesuai: ya}
  ba-periksa-administratif:
    nomor: 800/64/BA/Dinkes/IX/2020
    tanggal: 2020-09-17
    tempat: Kantor Dinas Kesehatan
    hasil_tahap:
      - {uraian: Pemilihan penyedia sampai serah terima, hasil: Dokumen lengkap dan sesuai}
  belanja: {jenis: jasa biasa}
