# E-purchasing Rp333 juta oleh PPK, dengan HPS dan jaminan pelaksanaan, sampai pembayaran. Semua nama dan nomor rekaan.
kasus: katalog-lengkap-berjaminan
sop: e-purchasing
regulasi: berlaku
tanggal: 2026-10-05
paket:
  nama: Pengadaan Laptop Puskesmas Contoh
  kode_rup: "99000401"
  jenis: barang
  metode: e-purchasing
  pagu: 350000000
  hps: 346320000
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD
  tahun_anggaran: 2026
  kode_rekening: 5.2.02.10.01.0002
penyedia:
  - nama: PT Contoh Komputer
    npwp: 00.222.333.4-735.000
    alamat: Jalan Contoh Nomor 41, Banjarmasin
    pkp: ya
    penawaran: {harga: 333000000} # yang disepakati dalam katalog
    wakil: {nama: Nama Direktur Contoh, jabatan: Direktur}
fakta: {katalog_elektronik: tersedia, katalog_disepakati: ya, anggaran_tersedia: ya, hasil_sesuai: ya}
isian:
  penilaian-katalog:
    nomor: 027/41/KATALOG/2026
    tanggal: 2026-10-05
    produk:
      - {nama: Laptop Contoh 14, penyedia: PT Contoh Komputer, harga: 11400000}
      - {nama: Laptop Misal 14, penyedia: PT Misal Karya, harga: 11700000}
  hps:
    nomor: 027/41/HPS/2026
    tanggal: 2026-10-06
    sumber_data: [{uraian: harga tayang dalam katalog elektronik}]
    rincian: [{uraian: Laptop 14 inci, volume: 30 unit, harga_satuan: 10400000}]
  surat-pesanan:
    nomor: 027/41/SP/2026
    tanggal: 2026-10-12
    nomor_katalog: CONTOH-0041
    cara_pembelian: negosiasi
    produk: [{asal: dalam negeri, tkdn: "42,5"}]
  kontrak:
    mulai: 2026-10-12
    masa_hari: 30
    barang: [{spesifikasi: "Memori 16 GB, SSD 512 GB", harga_satuan: 11100000}]
    rekening: {bank: Bank Contoh, nomor: 000-00-00041}
    jaminan:
      - {jenis: pelaksanaan, penerbit: Bank Contoh, nomor: BG-41/2026, nilai: 16650000, mulai: 2026-10-12, selesai: 2026-11-24}
  ba-pemeriksaan-hasil:
    nomor: 027/41/BA-PERIKSA/2026
    tanggal: 2026-11-03
    permohonan_nomor: 41/CK/2026
    permohonan_tanggal: 2026-11-02
    hasil_periksa: [{volume_diterima: 30 unit, mutu: Baru dan berfungsi, sesuai: ya}]
  bast: {nomor: 027/41/BAST/2026, tanggal: 2026-11-03}
  penyerahan-ke-pa: {nomor: 027/41/PENYERAHAN/2026, tanggal: 2026-11-04}
  ba-pembayaran: {nomor: 027/41/BAP/2026, tanggal: 2026-11-05, tagihan: 42/CK/2026 tanggal 4 November 2026, pemungut_pajak: bendahara}
  belanja: {jenis: barang biasa}
