# Pekerjaan saluran yang tertinggal: tiga peringatan tanpa perbaikan, pemberitahuan rencana, lalu pemutusan kontrak.
kasus: kontrak-diputus
sop: pelaksanaan-kontrak
regulasi: perbup-balangan-21-2020
tanggal: 2020-05-18

paket:
  kode_rup: "25100032"
  kode_tender: "7100032"
  nama: Pembangunan Saluran Irigasi Desa Contoh
  jenis: konstruksi
  pagu: 2900000000
  hps: 2871000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.03.1.03.01.18.05.5.2.3
  lokasi: Desa Contoh, Kecamatan Paringin
  kelompok_kerja: Kelompok Kerja Pemilihan 1

pejabat:
  pa:
    nama: Nama PA Contoh
    nip: "000000000000000101"
    pangkat: Pembina Utama Muda (IV/c)
    jabatan: Kepala Dinas Pekerjaan Umum dan Penataan Ruang selaku Pengguna Anggaran
    alamat: Jalan Contoh Nomor 4, Paringin
  pjphp_pphp:
    nama: Nama PPHP Contoh
    nip: "000000000000000103"
    pangkat: Penata Muda Tingkat I (III/b)
    jabatan: Ketua Panitia Pemeriksa Hasil Pekerjaan
  ppk:
    nama: Nama PPK Contoh
    nip: "000000000000000102"
    pangkat: Penata Tingkat I (III/d)
    jabatan: Pejabat Pembuat Komitmen Dinas Pekerjaan Umum dan Penataan Ruang
    sk: Keputusan Pengguna Anggaran Nomor 800/11/DPUPR/2020 tanggal 13 Januari 2020
    alamat: Jalan Contoh Nomor 4, Paringin
  pokja:
    - {nama: Nama Ketua Pokja Satu, nip: "000000000000000121", pangkat: Penata (III/c), jabatan: Ketua, sertifikat: CONTOH-0000121}
    - {nama: Nama Anggota Pokja Satu, nip: "000000000000000122", pangkat: Penata Muda (III/a), jabatan: Anggota, sertifikat: CONTOH-0000122}
    - {nama: Nama Anggota Pokja Dua, nip: "000000000000000123", pangkat: Penata Muda (III/a), jabatan: Anggota, sertifikat: CONTOH-0000123}

penyedia:
  - nama: CV Contoh Tiga Puluh
    npwp: "00.303.404.5-735.000"
    nib: "0000000000303"
    alamat: Jalan Contoh Nomor 50, Paringin
    email: cv.tiga.puluh@contoh.example
    wakil: {nama: Nama Wakil Tiga Puluh, jabatan: Direktur}
    penawaran: {nomor: 12/CTP/IV/2020, tanggal: 2020-04-16, harga: 2768700000, peringkat: 1}
    pkp: true

fakta:
  hasil_disetujui: ya
  anggaran_tersedia: ya

isian:
  sk-pokja: {nomor: 24 Tahun 2020, tanggal: 2020-03-16}
  ba-penetapan-pemenang: {nomor: 027/53/BA-PENETAPAN/PBJ/V/2020, tanggal: 2020-05-04}
  laporan-hasil-pemilihan:
    nomor: 027/60/LHP/PBJ/V/2020
    tanggal: 2020-05-15
    kronologi:
      - {tahapan: Pengumuman tender, tanggal: 2020-04-06}
      - {tahapan: Pembukaan penawaran, tanggal: 2020-04-17}
      - {tahapan: Penetapan pemenang, tanggal: 2020-05-04}
    sanggah: []
  tembusan-hasil: {nomor: 027/61/HASIL/PBJ/V/2020, tanggal: 2020-05-18}
  keputusan-reviu-hasil:
    nomor: 620/41/PPK-DPUPR/V/2020
    tanggal: 2020-05-19
    butir_reviu:
      - {uraian: Kesesuaian proses pemilihan dengan dokumen pemilihan, sesuai: ya}
      - {uraian: Kewajaran harga penetapan terhadap HPS, sesuai: ya}
  sppbj:
    nomor: 620/43/PPK-DPUPR/V/2020
    tanggal: 2020-05-20
    jaminan_nilai: 138435000
    jaminan_hari: 134
    batas_tanda_tangan: 2020-06-10

  kontrak:
    nomor: 620/50/KONTRAK/PPK-DPUPR/VI/2020
    tanggal: 2020-06-08
    nilai: 2768700000
    lingkup: pembangunan saluran irigasi sepanjang 1,8 km beserta bangunan baginya
    mulai: 2020-06-10
    selesai: 2020-10-07
    masa_hari: 120
    denda: 1‰ (satu permil) dari nilai kontrak
    barang:
      - {uraian: Galian tanah, kuantitas: 6000, satuan: m³, harga_satuan: 66000}
      - {uraian: Pasangan batu, kuantitas: 1800, satuan: m³, harga_satuan: 1210000}
      - {uraian: Bangunan bagi, kuantitas: 3, satuan: unit, harga_satuan: 64900000}
    termin:
      - {tahapan: Kemajuan pekerjaan sekurang-kurangnya 50%, persen: 50}
      - {tahapan: Pekerjaan selesai dan diserahterimakan, persen: 50}
    pph_persen: 2
    rekening: {bank: Bank Contoh Cabang Paringin, nomor: "0000000303"}
    jaminan:
      - {jenis: pelaksanaan, penerbit: PT Penjaminan Contoh, nomor: JP-0000303, nilai: 138435000, mulai: 2020-06-08, selesai: 2020-10-21}
    termin_terakhir: prestasi pekerjaan

  spmk: {nomor: 620/51/PPK-DPUPR/VI/2020, tanggal: 2020-06-10}

  ba-pemeriksaan-termin:
    nomor: 620/74/PPK-DPUPR/VII/2020
    tanggal: 2020-07-13
    tempat: lokasi pekerjaan
    permohonan: 31/CTP/VII/2020 tanggal 10 Juli 2020
    pekerjaan: [{kini: 60}, {kini: 10}, {kini: 0}]
    rencana: 30
    catatan_mutu: pasangan batu yang terpasang memenuhi syarat
  surat-peringatan:
    - nomor: 620/76/PPK-DPUPR/VII/2020
      tanggal: 2020-07-15
      tempat: &ruang Ruang Rapat Dinas Pekerjaan Umum dan Penataan Ruang
      penyebab: tenaga kerja dan batu belah kurang dari yang dijadwalkan
      upaya: menambah dua regu tukang dan satu pemasok batu
      sasaran: 35
      batas: 2020-07-29
    - nomor: 620/81/PPK-DPUPR/VII/2020
      tanggal: 2020-07-30
      tempat: *ruang
      rencana: 45
      kemajuan: 19
      penyebab: tambahan regu tukang tidak didatangkan
      upaya: bekerja dua giliran setiap hari
      sasaran: 40
      batas: 2020-08-13
    - nomor: 620/86/PPK-DPUPR/VIII/2020
      tanggal: 2020-08-14
      tempat: *ruang
      rencana: 58
      kemajuan: 20
      penyebab: pembayaran upah tertunda sehingga tukang berhenti bekerja
      upaya: melunasi upah dan mendatangkan tukang dari luar daerah
      sasaran: 45
      batas: 2020-08-28
  pemutusan-kontrak: # pemberitahuan rencana, lalu pemutusannya
    - nomor: 620/90/PPK-DPUPR/VIII/2020
      tanggal: 2020-08-31
      sebab: tiga surat peringatan
      uraian: Ketiga masa uji coba berakhir tanpa kemajuan yang disepakati, dan pekerjaan terhenti sejak 20 Agustus 2020
    - {nomor: 620/97/PPK-DPUPR/IX/2020, tanggal: 2020-09-15, prestasi: 20}
  usulan-daftar-hitam: {nomor: 620/99/PPK-DPUPR/IX/2020, tanggal: 2020-09-17}
  belanja: {jenis: pekerjaan konstruksi}
