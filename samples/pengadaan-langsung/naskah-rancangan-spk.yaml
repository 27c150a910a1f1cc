# Rancangan SPK dibuat atas permintaan sebelum pelaku usaha diundang, tanpa penyedia dan harga. Reviunya masih ditunggu.
kasus: naskah-rancangan-spk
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
isian:
  jadwal: {}
  hps:
    sumber_data: [{uraian: "Harga pasar setempat, September 2026"}]
    rincian: [{uraian: Kursi tunggu empat dudukan, volume: 40 unit, harga_satuan: 3000000}]
  permohonan-pemilihan: {rka_dpa: DPA Nomor 1.02/001/2026 tanggal 2 Januari 2026, waktu_penggunaan: Desember 2026}
  rancangan-kontrak: {diminta: ya, tanggal: 2026-10-01}
  kontrak: {masa_hari: 30}
