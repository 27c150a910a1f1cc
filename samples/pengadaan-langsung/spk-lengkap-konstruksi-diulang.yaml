# Negosiasi pertama gagal, lalu pelaku usaha lain diundang. Di atas Rp200 juta jaminan pelaksanaan tetap diperlukan.
kasus: spk-lengkap-konstruksi-diulang
sop: pengadaan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket:
  metode: pengadaan-langsung
  nama: Pembangunan Pagar Puskesmas
  jenis: konstruksi
  kode_rup: "26100060"
  kode_tender: "7100060"
  pagu: 340000000
  hps: 333000000
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD Kabupaten Balangan
  tahun_anggaran: 2026
  kode_rekening: 5.2.02.05.02.0001
  lokasi: Puskesmas Contoh, Paringin
fakta:
  katalog_elektronik: tidak-tersedia
  dokumen_lengkap: ya
  informasi_harga_tersedia: tidak
  hasil_penawaran: [tidak-sepakat, disepakati]
  hasil_disetujui: ya
  anggaran_tersedia: ya
  hasil_sesuai: ya
penyedia:
  - nama: CV Contoh Karya
    npwp: "00.213.313.5-735.000"
    alamat: Jalan Contoh Nomor 43, Paringin
    wakil: {nama: Nama Wakil Karya, jabatan: Direktur}
    pembuktian: {sesuai: ya}
    penawaran:
      nomor: "09/PNW/2026"
      tanggal: 2026-10-12
      harga: 332000000
      gugur: Harga satuan di atas harga pasar dan tidak diturunkan
      tahap_gugur: harga

  - nama: CV Contoh Bangun
    npwp: "00.214.313.5-735.000"
    alamat: Jalan Contoh Nomor 44, Paringin
    wakil: {nama: Nama Wakil Bangun, jabatan: Direktur}
    pkp: ya
    skala: kecil
    sertifikat_konstruksi: ya
    pembuktian: {sesuai: ya}
    penawaran: {nomor: "09/PNW/2026", tanggal: 2026-10-16, harga: 330000000, harga_negosiasi: 321900000, peringkat: 1}
isian:
  jadwal: {}
  hps:
    sumber_data: [{uraian: "Harga pasar setempat, September 2026"}]
    rincian: [{uraian: Pagar pasangan bata, volume: 200 m, harga_satuan: 1500000}]
  permohonan-pemilihan: {rka_dpa: DPA Nomor 1.02/001/2026 tanggal 2 Januari 2026, waktu_penggunaan: Desember 2026}
  ba-reviu-dpp: {butir_reviu: [{sesuai: ya}, {sesuai: ya}, {sesuai: ya}]}
  undangan-langsung:
    uraian: Pagar pasangan bata, 200 m
    tempat: Kantor Dinas Kesehatan, Jalan Contoh Nomor 2, Paringin
  ba-klarifikasi-negosiasi: {klarifikasi: []}
  ba-hasil-langsung: [{}, {perpajakan: patuh}]
  kontrak:
    masa_hari: 30
    barang: [{uraian: Pagar pasangan bata, kuantitas: 200, satuan: m, harga_satuan: 1609500}]
    rekening: {bank: Bank Contoh Cabang Paringin, nomor: "0000000212"}
    jaminan:
      - jenis: pelaksanaan
        penerbit: Bank Contoh
        nomor: JP-001/2026
        nilai: 16095000
        mulai: 2026-10-16
        selesai: 2027-01-15
  ba-pemeriksaan-hasil:
    permohonan_nomor: 14/ST/2026
    permohonan_tanggal: 2026-11-20
    hasil_periksa:
      - uraian: Pagar pasangan bata
        volume_kontrak: 200 m
        volume_diterima: 200 m
        mutu: Sesuai dengan spesifikasi
        sesuai: ya
  ba-pembayaran: {tagihan: 15/TAG/2026}
  bast-pertama: {tempat: Puskesmas Contoh, cacat_kecil: [], cara_retensi: retensi 5% ditahan, tanggal: 2026-11-20}
  belanja: {jenis: pekerjaan konstruksi}
