# Pengadaan langsung barang dari rencana sampai pembayaran. Tanggal naskah diambil dari jadwal, nomornya dari register.
kasus: spk-lengkap-barang
sop: pengadaan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket:
  metode: pengadaan-langsung
  nama: Pengadaan Kursi Tunggu Puskesmas
  jenis: barang
  kode_rup: "26100048"
  kode_tender: "7100048"
  pagu: 140000000
  hps: 133200000
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD Kabupaten Balangan
  tahun_anggaran: 2026
  kode_rekening: 5.2.02.05.02.0001
  lokasi: Puskesmas Contoh, Paringin
fakta:
  katalog_elektronik: tidak-tersedia
  dokumen_lengkap: ya
  informasi_harga_tersedia: ya
  hasil_penawaran: disepakati
  hasil_disetujui: ya
  anggaran_tersedia: ya
  hasil_sesuai: ya
penyedia:
  - nama: CV Contoh Mebel
    npwp: "00.212.313.5-735.000"
    alamat: Jalan Contoh Nomor 42, Paringin
    wakil: {nama: Nama Wakil Mebel, jabatan: Direktur}
    pkp: ya
    penawaran: {nomor: "09/PNW/2026", tanggal: 2026-10-12, harga: 132000000, harga_negosiasi: 128760000, memenuhi: ya}
isian:
  jadwal: {}
  hps:
    sumber_data: [{uraian: "Harga pasar setempat, September 2026"}]
    rincian: [{uraian: Kursi tunggu empat dudukan, volume: 40 unit, harga_satuan: 3000000}]
  permohonan-pemilihan: {rka_dpa: DPA Nomor 1.02/001/2026 tanggal 2 Januari 2026, waktu_penggunaan: Desember 2026}
  ba-reviu-dpp: {butir_reviu: [{sesuai: ya}, {sesuai: ya}, {sesuai: ya}]}
  undangan-langsung:
    uraian: Kursi tunggu empat dudukan, 40 unit
    tempat: Kantor Dinas Kesehatan, Jalan Contoh Nomor 2, Paringin
  ba-klarifikasi-negosiasi: {klarifikasi: []}
  ba-hasil-langsung: {perpajakan: patuh}
  kontrak:
    masa_hari: 30
    barang: [{uraian: Kursi tunggu empat dudukan, kuantitas: 40, satuan: unit, harga_satuan: 3219000}]
    rekening: {bank: Bank Contoh Cabang Paringin, nomor: "0000000212"}
  ba-pemeriksaan-hasil:
    permohonan_nomor: 14/ST/2026
    permohonan_tanggal: 2026-11-13
    hasil_periksa:
      - uraian: Kursi tunggu empat dudukan
        volume_kontrak: 40 unit
        volume_diterima: 40 unit
        mutu: Sesuai dengan spesifikasi
        sesuai: ya
  ba-pembayaran: {tagihan: 15/TAG/2026}
  survei-harga: {harga: [{sumber: Toko Contoh Satu, harga: 134000000}, {sumber: Toko Contoh Dua, harga: 131000000}]}
  sk-pejabat-pengadaan: {tanggal: 2026-01-05, sertifikat: CONTOH-0000104}
  belanja: {jenis: barang biasa}
  bast: {tanggal: 2026-11-13}
