# From samples/e-purchasing/katalog-lengkap-tanpa-hps.yaml. Nobody has said that the goods conform.
kasus: uji-payment-unanswered
sop: e-purchasing
regulasi: berlaku
tanggal: 2026-10-05
paket:
  nama: Pengadaan Laptop Sekretariat Contoh
  kode_rup: "99000402"
  jenis: barang
  metode: e-purchasing
  pagu: 35000000
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD
  tahun_anggaran: 2026
  kode_rekening: 5.2.02.10.01.0002
penyedia:
  - nama: PT Contoh Komputer
    npwp: 00.222.333.4-735.000
    alamat: Jalan Contoh Nomor 41, Banjarmasin
    pkp: ya
    penawaran: {harga: 33300000}
    wakil: {nama: Nama Direktur Contoh, jabatan: Direktur}
fakta: {katalog_elektronik: tersedia, katalog_disepakati: ya, anggaran_tersedia: ya}
isian:
  belanja: {jenis: barang biasa}
  penilaian-katalog:
    nomor: 027/42/KATALOG/2026
    tanggal: 2026-10-05
    produk:
      - {nama: Laptop Contoh 14, penyedia: PT Contoh Komputer, harga: 11400000}
      - {nama: Laptop Misal 14, penyedia: PT Misal Karya, harga: 11700000}
  survei-harga:
    nomor: 027/42/SURVEI/2026
    tanggal: 2026-10-06
    harga:
      - {uraian: "Laptop 14 inci, per unit", sumber: Daftar harga produsen, harga: 11500000, mutu: garansi satu tahun}
      - {uraian: "Laptop 14 inci, per unit", sumber: Toko Contoh, harga: 11650000, pengiriman: "tiga hari, tanpa biaya"}
  surat-pesanan:
    nomor: 027/42/SP/2026
    tanggal: 2026-10-12
    nomor_katalog: CONTOH-0042
    cara_pembelian: negosiasi
    produk: [{asal: dalam negeri, tkdn: "42,5"}]
  kontrak:
    mulai: 2026-10-12
    masa_hari: 30
    barang: [{uraian: Laptop 14 inci, kuantitas: 3, satuan: unit, spesifikasi: "Memori 16 GB, SSD 512 GB", harga_satuan: 11100000}]
    rekening: {bank: Bank Contoh, nomor: 000-00-00041}
  ba-pemeriksaan-hasil:
    nomor: 027/42/BA-PERIKSA/2026
    tanggal: 2026-11-03
    permohonan_nomor: 41/CK/2026
    permohonan_tanggal: 2026-11-02
    hasil_periksa: [{volume_diterima: 3 unit, mutu: Baru dan berfungsi, sesuai: ya}]
  bast: {nomor: 027/42/BAST/2026, tanggal: 2026-11-03}
  penyerahan-ke-pa: {nomor: 027/42/PENYERAHAN/2026, tanggal: 2026-11-04}
  ba-pembayaran: {nomor: 027/42/BAP/2026, tanggal: 2026-11-05, tagihan: 42/CK/2026 tanggal 4 November 2026, pemungut_pajak: bendahara}
