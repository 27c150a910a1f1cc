# E-purchasing of ten laptops at a negotiated price, to payment. Made-up data; keys are the forms' field names.
baru: {nama: Pengadaan Laptop Uji, perangkat_daerah: Dinas Pendidikan dan Kebudayaan, jenis: barang, pagu: 90.000.000, tanggal: 5/10/2026}
metode: e-purchasing
jawaban: {katalog_elektronik: tersedia, katalog_disepakati: ya, anggaran_tersedia: ya, hasil_sesuai: ya}
tanpa_butir: []
isian:
  isian.penilaian-katalog.produk[1].nama: Laptop 14 inci Uji
  isian.penilaian-katalog.produk[1].penyedia: PT Komputer Uji
  isian.penilaian-katalog.produk[1].harga: 8.900.000
  isian.survei-harga.harga[1].sumber: Toko Banding Uji
  isian.survei-harga.harga[1].harga: 9.100.000
  paket.sumber_dana: APBD 2026
  paket.kode_rekening: 5.2.02.10.01.0002
  paket.lokasi: Kantor Dinas, Paringin
  penyedia[1].alamat: Jl. Uji Coba No. 45, Banjarmasin
  penyedia[1].npwp: 01.234.567.4-735.000
  penyedia[1].pkp: ya
  penyedia[1].wakil.nama: Manajer Uji
  penyedia[1].wakil.jabatan: Direktur
  penyedia[1].penawaran.harga: 87.000.000
  isian.belanja.jenis: barang biasa
  isian.surat-pesanan.nomor_katalog: EP-UJI-0001
  isian.surat-pesanan.cara_pembelian: negosiasi
  isian.kontrak.masa_hari: 14
  isian.kontrak.barang[1].kuantitas: 10
  isian.kontrak.barang[1].satuan: unit
  isian.kontrak.barang[1].harga_satuan: 8.700.000
  isian.surat-pesanan.produk[1].asal: dalam negeri
  paket.kode_rup: 61234999
  isian.ba-pemeriksaan-hasil.permohonan_nomor: SJ-UJI-77
  isian.ba-pemeriksaan-hasil.permohonan_tanggal: 16/10/2026
  isian.ba-pembayaran.tagihan: INV-UJI-77 tanggal 20 Oktober 2026
  isian.ba-pembayaran.cara_pembayaran: LS
  isian.kontrak.rekening.bank: Bank Uji
  isian.kontrak.rekening.nomor: 0050607080
  isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima: 10 unit
  isian.ba-pemeriksaan-hasil.hasil_periksa[1].mutu: baik
  isian.ba-pemeriksaan-hasil.hasil_periksa[1].sesuai: ya
 
  isian.ba-pemeriksaan-hasil.tanggal: 16/10/2026
  isian.bast.tanggal: 16/10/2026
  isian.penyerahan-ke-pa.tanggal: 16/10/2026
  isian.ba-pembayaran.tanggal: 20/10/2026
