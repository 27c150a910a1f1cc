# Pembelian Rp22,2 juta di luar katalog, dari penilaian PPK sampai kuitansi. Semua nama dan nomor rekaan.
kasus: pembelian-lengkap-kuitansi
sop: pembelian-langsung
regulasi: berlaku
tanggal: 2026-10-05
paket:
  nama: Pengadaan Kursi Tunggu Puskesmas Contoh
  kode_rup: "99000201"
  jenis: barang
  metode: pengadaan-langsung
  pagu: 25000000
  hps: 23310000
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD
  tahun_anggaran: 2026
  kode_rekening: 5.2.02.05.02.0001
pejabat:
  pptk: {nama: Nama PPTK Contoh, nip: "000000000000000141"}
  bendahara: {nama: Nama Bendahara Contoh, nip: "000000000000000142"}
penyedia:
  - nama: CV Contoh Mebel
    npwp: 00.222.333.4-735.000
    alamat: Jalan Contoh Nomor 21, Paringin
    pkp: ya
    wakil: {nama: Nama Direktur Contoh}
fakta: {katalog_elektronik: tersedia-tetapi-dikecualikan}
isian:
  penilaian-katalog:
    nomor: 027/1/KATALOG/2026
    tanggal: 2026-10-05
    kata_kunci: kursi tunggu empat dudukan
    produk:
      - {nama: Kursi tunggu empat dudukan, penyedia: PT Misal Karya, harga: 2350000, keterangan: Dikirim dalam 45 hari}
    pengecualian: waktu tidak terpenuhi
    alasan: Ruang tunggu dibuka pada 19 Oktober 2026, sebelum produk katalog dapat tiba.
  hps:
    nomor: 027/21/HPS/2026
    tanggal: 2026-10-05
    sumber_data: [{uraian: daftar harga dua toko mebel di Paringin}]
    rincian:
      - {uraian: "Kursi tunggu empat dudukan, rangka baja", volume: 10 unit, harga_satuan: 2100000}
  nota-pesanan:
    nomor: 027/1/NP/2026
    tanggal: 2026-10-06
    batas_penyerahan: 2026-10-13
    rincian: [{harga_satuan: 2220000}]
  bast-pembelian: {nomor: 027/1/BAST-PEMBELIAN/2026, tanggal: 2026-10-12}
  kuitansi: {nomor: 027/1/KUITANSI/2026, tanggal: 2026-10-13, rekening: Bank Contoh 000-00-00021}
  belanja: {jenis: barang biasa}
