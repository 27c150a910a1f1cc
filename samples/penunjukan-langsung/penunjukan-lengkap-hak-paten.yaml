# Penunjukan langsung pemegang paten oleh Pokja, dari rencana sampai pembayaran.
kasus: penunjukan-lengkap-hak-paten
sop: penunjukan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket:
  metode: penunjukan-langsung
  nama: Pengadaan Modul Alat Laboratorium
  jenis: barang
  kode_rup: "26100058"
  kode_tender: "7100058"
  pagu: 890000000
  hps: 888000000
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD Kabupaten Balangan
  tahun_anggaran: 2026
  kode_rekening: 5.2.02.05.02.0001
  lokasi: Puskesmas Contoh, Paringin
  kelompok_kerja: Kelompok Kerja Pemilihan 1
fakta:
  katalog_elektronik: tidak-tersedia
  dokumen_lengkap: ya
  hasil_penawaran: disepakati
  hasil_disetujui: ya
  anggaran_tersedia: ya
  hasil_sesuai: ya
  kriteria_penunjukan: hak-paten
penyedia:
  - nama: CV Contoh Medika
    npwp: "00.216.313.5-735.000"
    alamat: Jalan Contoh Nomor 46, Paringin
    wakil: {nama: Nama Wakil Medika, jabatan: Direktur}
    pkp: ya
    pembuktian: {sesuai: ya}
    penawaran: {nomor: "09/PNW/2026", tanggal: 2026-10-12, harga: 880000000, harga_negosiasi: 865800000}
isian:
  jadwal: {}
  hps:
    sumber_data: [{uraian: "Harga pasar setempat, September 2026"}]
    rincian: [{uraian: Modul pemeriksa darah, volume: 4 unit, harga_satuan: 200000000}]
  permohonan-pemilihan: {rka_dpa: DPA Nomor 1.02/001/2026 tanggal 2 Januari 2026, waktu_penggunaan: Desember 2026}
  ba-reviu-dpp: {butir_reviu: [{sesuai: ya}, {sesuai: ya}, {sesuai: ya}]}
  undangan-langsung:
    uraian: Modul pemeriksa darah, 4 unit
    tempat: Kantor Dinas Kesehatan, Jalan Contoh Nomor 2, Paringin
  ba-klarifikasi-negosiasi: {klarifikasi: []}
  ba-hasil-langsung: {perpajakan: patuh}
  kontrak:
    masa_hari: 30
    barang: [{uraian: Modul pemeriksa darah, kuantitas: 4, satuan: unit, harga_satuan: 216450000}]
    rekening: {bank: Bank Contoh Cabang Paringin, nomor: "0000000212"}
    jaminan:
      - jenis: pelaksanaan
        penerbit: Bank Contoh
        nomor: JP-001/2026
        nilai: 43290000
        mulai: 2026-10-16
        selesai: 2027-01-15
    lingkup: pengadaan dan pemasangan modul pemeriksa darah
  ba-pemeriksaan-hasil:
    permohonan_nomor: 14/ST/2026
    permohonan_tanggal: 2026-11-13
    hasil_periksa:
      - uraian: Modul pemeriksa darah
        volume_kontrak: 4 unit
        volume_diterima: 4 unit
        mutu: Sesuai dengan spesifikasi
        sesuai: ya
  ba-pembayaran: {tagihan: 15/TAG/2026}
  justifikasi-penunjukan:
    keadaan: Alat laboratorium yang terpasang hanya bekerja dengan modul berpaten, yang hanya dibuat pemegang patennya.
    bukti: Sertifikat paten Nomor CONTOH-0001
  bapp: {waktu: "09.00 WITA", tanya_jawab: []}
  belanja: {jenis: barang biasa}
  bast: {tanggal: 2026-11-13}
