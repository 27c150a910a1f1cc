# Direct procurement of works with an SPK, to payment. Made-up data; keys are the forms' field names.
baru: {nama: Rehabilitasi Ruang Kelas SDN Uji Satu, perangkat_daerah: Dinas Pendidikan dan Kebudayaan, jenis: konstruksi, pagu: 190.000.000, tanggal: 3/8/2026}
metode: pengadaan-langsung
jawaban: {katalog_elektronik: tidak-tersedia, dokumen_lengkap: ya, informasi_harga_tersedia: tidak, hasil_penawaran: disepakati,
          hasil_disetujui: ya, anggaran_tersedia: ya, hasil_sesuai: ya}
tanpa_butir: [isian.ba-klarifikasi-negosiasi.klarifikasi, isian.bast-pertama.cacat_kecil]
isian:
  paket.kode_rup: 61234567
  paket.lokasi: Desa Uji Satu
  paket.sumber_dana: APBD 2026
  paket.kode_rekening: 5.2.03.01.01.0010
  isian.permohonan-pemilihan.rka_dpa: DPA/A.1/1.01/2026 tanggal 5 Januari 2026
  isian.permohonan-pemilihan.waktu_penggunaan: Desember 2026
  isian.hps.sumber_data[1].uraian: RAB konsultan perencana
  tempel:isian.hps.rincian: "Uraian\tVolume\tSatuan\tHarga satuan\nPekerjaan atap\t200\tm2\t450.000\nPekerjaan plafon\t160\tm2\t250.000\nPekerjaan lantai\t160\tm2\t250.000"
  penyedia[1].nama: CV Bangun Uji
  penyedia[1].alamat: Jl. Uji Coba No. 21, Paringin
  penyedia[1].npwp: 06.789.012.3-735.000
  penyedia[1].pkp: ya
  isian.undangan-langsung.uraian: Rehabilitasi Ruang Kelas SDN Uji Satu
  isian.undangan-langsung.tempat: SPSE Kabupaten Balangan
  paket.kode_tender: 10012345000
  penyedia[1].penawaran.nomor: 012/BU/VIII/2026
  penyedia[1].penawaran.tanggal: 12/8/2026
  penyedia[1].penawaran.harga: 187.590.000
  penyedia[1].penawaran.harga_negosiasi: 185.370.000
  penyedia[1].wakil.nama: Direktur Uji
  penyedia[1].wakil.jabatan: Direktur
  penyedia[1].pembuktian.sesuai: ya
  isian.ba-hasil-langsung.perpajakan: patuh
  isian.belanja.jenis: pekerjaan konstruksi
  isian.kontrak.masa_hari: 60
  isian.kontrak.barang[1].harga_satuan: 443.000
  isian.kontrak.barang[2].harga_satuan: 245.000
  isian.kontrak.barang[3].harga_satuan: 245.000
  penyedia[1].sertifikat_konstruksi: ya
  penyedia[1].skala: kecil
  isian.ba-pemeriksaan-hasil.permohonan_nomor: 031/BU/X/2026
  isian.ba-pemeriksaan-hasil.permohonan_tanggal: 15/10/2026
  isian.bast-pertama.tempat: Desa Uji Satu
  isian.bast-pertama.cara_retensi: retensi 5% ditahan
  isian.ba-pembayaran.tagihan: 032/BU/X/2026 tanggal 19 Oktober 2026
  isian.kontrak.rekening.bank: Bank Uji
  isian.kontrak.rekening.nomor: 0010203040
  isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima: 200 m2
  isian.ba-pemeriksaan-hasil.hasil_periksa[1].mutu: baik
  isian.ba-pemeriksaan-hasil.hasil_periksa[2].volume_diterima: 160 m2
  isian.ba-pemeriksaan-hasil.hasil_periksa[2].mutu: baik
  isian.ba-pemeriksaan-hasil.hasil_periksa[3].volume_diterima: 160 m2
  isian.ba-pemeriksaan-hasil.hasil_periksa[3].mutu: baik
 
  penyedia[1].penawaran.memenuhi: ya
  isian.ba-pemeriksaan-hasil.tanggal: 15/10/2026
  isian.bast-pertama.tanggal: 15/10/2026
  isian.penyerahan-ke-pa.tanggal: 15/10/2026
  isian.ba-pembayaran.tanggal: 19/10/2026
