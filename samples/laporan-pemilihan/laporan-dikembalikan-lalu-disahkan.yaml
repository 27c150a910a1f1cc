# Draf dikembalikan sekali, diperiksa lagi pada baris 3, lalu disahkan.
# Baris 4: "jika tidak dikembalikan kepada Kasubbag Pelaksanaan Pengadaan".
kasus: laporan-dikembalikan-lalu-disahkan
sop: laporan-pemilihan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  laporan_disetujui: [false, true]

isian:
  surat-permintaan-data:
    nomor: 027/40/LAP/PBJ/IV/2020
    tanggal: 2020-04-01
    kepada:
      - {nama: Kelompok Kerja Pemilihan 1}
      - {nama: Kelompok Kerja Pemilihan 2}
    periode: Triwulan I Tahun 2020
    batas_waktu: 2020-04-08
    penyampaian: surel pbj@contoh.example
    data_diminta:
      - {uraian: "nama paket, kode tender, perangkat daerah, metode pemilihan, dan jenis pengadaan"}
      - {uraian: "pagu anggaran, HPS, nama penyedia, dan nilai hasil pemilihan"}
      - {uraian: masalah yang dihadapi dan tindak lanjutnya}
  laporan-pelaksanaan-pemilihan: # draf, draf yang diperbaiki, laporan yang disahkan, dan arsipnya
    - tanggal: 2020-04-13
      periode: &periode Triwulan I Tahun 2020
      daftar_paket:
        - nama: Pengadaan Mobil Ambulans Puskesmas
          kode_tender: "7100009"
          perangkat_daerah: Dinas Kesehatan
          metode: Tender
          jenis: Barang
          pagu: 2400000000
          hps: 2352000000
          penyedia: PT Contoh Otomotif
          hasil: 2310000000
      masalah: []
    - tanggal: 2020-04-15
      periode: *periode
      daftar_paket: &paket
        - nama: Pengadaan Mobil Ambulans Puskesmas
          kode_tender: "7100009"
          perangkat_daerah: Dinas Kesehatan
          metode: Tender
          jenis: Barang
          pagu: 2400000000
          hps: 2352000000
          penyedia: PT Contoh Otomotif
          hasil: 2310000000
        - nama: Jasa Konsultansi Pengawasan Rehabilitasi Jaringan Irigasi
          kode_tender: "7100012"
          perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
          metode: Seleksi
          jenis: Jasa Konsultansi
          pagu: 780000000
          hps: 765500000
          keterangan: Dalam tahap pembuktian kualifikasi
      masalah: &masalah
        - uraian: Pembuktian kualifikasi seleksi ditunda karena wakil peserta tidak dapat hadir
          tindak_lanjut: Pembuktian dijadwalkan ulang melalui media daring
    - nomor: 027/52/LAP-PEMILIHAN/PBJ/IV/2020
      tanggal: 2020-04-16
      periode: *periode
      daftar_paket: *paket
      masalah: *masalah
      salinan: &salinan
        - {nama: Sekretaris Daerah Kabupaten Balangan}
        - {nama: Inspektur Kabupaten Balangan}
    - nomor: 027/53/LAP-PEMILIHAN/PBJ/IV/2020
      tanggal: 2020-04-16
      periode: *periode
      daftar_paket: *paket
      masalah: *masalah
      salinan: *salinan
      tanggal_arsip: 2020-04-17
      tempat_arsip: lemari arsip 3 Bagian Pengadaan Barang dan Jasa
