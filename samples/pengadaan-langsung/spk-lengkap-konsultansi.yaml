# Jasa konsultansi memakai SPK, sekecil apa pun nilainya.
kasus: spk-lengkap-konsultansi
sop: pengadaan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket:
  metode: pengadaan-langsung
  nama: Survei Kepuasan Pasien Puskesmas
  jenis: konsultansi
  kode_rup: "26100053"
  kode_tender: "7100053"
  pagu: 50000000
  hps: 44400000
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD Kabupaten Balangan
  tahun_anggaran: 2026
  kode_rekening: 5.2.02.05.02.0001
  lokasi: Puskesmas Contoh, Paringin
  konsultansi_konstruksi: tidak
fakta:
  katalog_elektronik: tidak-tersedia
  dokumen_lengkap: ya
  informasi_harga_tersedia: tidak
  hasil_penawaran: disepakati
  hasil_disetujui: ya
  anggaran_tersedia: ya
  hasil_sesuai: ya
penyedia:
  - nama: CV Contoh Riset
    npwp: "00.215.313.5-735.000"
    alamat: Jalan Contoh Nomor 45, Paringin
    wakil: {nama: Nama Wakil Riset, jabatan: Direktur}
    pkp: ya
    perorangan: tidak
    penawaran: {nomor: "09/PNW/2026", tanggal: 2026-10-12, harga: 44000000, harga_negosiasi: 43290000, memenuhi: ya}
isian:
  jadwal: {}
  hps:
    sumber_data: [{uraian: "Harga pasar setempat, September 2026"}]
    rincian: [{uraian: Laporan survei kepuasan pasien, volume: 1 laporan, harga_satuan: 40000000}]
  permohonan-pemilihan: {rka_dpa: DPA Nomor 1.02/001/2026 tanggal 2 Januari 2026, waktu_penggunaan: Desember 2026}
  ba-reviu-dpp: {butir_reviu: [{sesuai: ya}, {sesuai: ya}, {sesuai: ya}]}
  undangan-langsung:
    uraian: Laporan survei kepuasan pasien, 1 laporan
    tempat: Kantor Dinas Kesehatan, Jalan Contoh Nomor 2, Paringin
  ba-klarifikasi-negosiasi: {klarifikasi: []}
  ba-hasil-langsung: {perpajakan: patuh}
  kontrak:
    masa_hari: 30
    barang: [{uraian: Laporan survei kepuasan pasien, kuantitas: 1, satuan: laporan, harga_satuan: 43290000}]
    rekening: {bank: Bank Contoh Cabang Paringin, nomor: "0000000212"}
  ba-pemeriksaan-hasil:
    permohonan_nomor: 14/ST/2026
    permohonan_tanggal: 2026-11-13
    hasil_periksa:
      - uraian: Laporan survei kepuasan pasien
        volume_kontrak: 1 laporan
        volume_diterima: 1 laporan
        mutu: Sesuai dengan spesifikasi
        sesuai: ya
  ba-pembayaran: {tagihan: 15/TAG/2026}
  belanja: {jenis: jasa biasa}
  bast: {tanggal: 2026-11-13}
