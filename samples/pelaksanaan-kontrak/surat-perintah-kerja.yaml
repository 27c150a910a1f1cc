# Pengadaan langsung dengan surat perintah kerja (SPK) sebagai ganti surat perjanjian, lalu pembayaran sekaligus dan penyerahan
# kepada PA. Nomor dan tanggal SPK adalah nomor dan tanggal kontrak dalam naskah sesudahnya.
kasus: surat-perintah-kerja
sop: pelaksanaan-kontrak
regulasi: berlaku
tanggal: 2020-07-13

paket:
  kode_rup: "25100022"
  kode_tender: "7100022"
  nama: Pengadaan Kursi Tunggu Puskesmas
  jenis: barang
  pagu: 150000000
  hps: 149600000
  perangkat_daerah: Dinas Kesehatan
  metode: pengadaan-langsung
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.02.28.5.2.3
  lokasi: Gudang Dinas Kesehatan, Jalan Contoh Nomor 2, Paringin

pejabat:
  pa:
    nama: Nama PA Contoh
    nip: "000000000000000101"
    pangkat: Pembina Utama Muda (IV/c)
    jabatan: Kepala Dinas Kesehatan selaku Pengguna Anggaran
    alamat: Jalan Contoh Nomor 2, Paringin
  ppk:
    nama: Nama PPK Contoh
    nip: "000000000000000102"
    pangkat: Penata Tingkat I (III/d)
    jabatan: Pejabat Pembuat Komitmen Dinas Kesehatan
    sk: Keputusan Pengguna Anggaran Nomor 800/10/Dinkes/2020 tanggal 13 Januari 2020
    alamat: Jalan Contoh Nomor 2, Paringin

penyedia:
  - nama: CV Contoh Dua Satu
    npwp: "00.212.313.5-735.000"
    nib: "0000000000212"
    alamat: Jalan Contoh Nomor 41, Paringin
    email: cv.dua.satu@contoh.example
    wakil: {nama: Nama Wakil Dua Satu, jabatan: Direktur}
    penawaran: {nomor: 09/CDS/VII/2020, tanggal: 2020-07-03, harga: 148500000, peringkat: 1}
    pkp: true

fakta:
  hasil_disetujui: ya
  anggaran_tersedia: ya
  hasil_sesuai: ya
  administrasi_sesuai: ya

isian:
  undangan-langsung: {nomor: 027/66/UND/PBJ/VII/2020, tanggal: 2020-07-01}
  ba-hasil-langsung: {nomor: 027/70/BAHPL/PBJ/VII/2020, tanggal: 2020-07-10}
  sppbj: {nomor: 600/183/PPK-Dinkes/VII/2020, tanggal: 2020-07-15, batas_tanda_tangan: 2020-07-22}

  kontrak:
    nilai: 148500000
    lingkup: pengadaan kursi tunggu untuk tiga puskesmas
    mulai: 2020-07-17
    selesai: 2020-08-15
    masa_hari: 30
    denda: 1‰ (satu permil) dari nilai SPK
    barang:
      - {uraian: Kursi tunggu empat dudukan, spesifikasi: "rangka baja, dudukan berlubang", kuantitas: 45, satuan: unit, harga_satuan: 3300000}
    rekening: {bank: Bank Contoh Cabang Paringin, nomor: "0000000212"}
  spk:
    nomor: 600/185/SPK/PPK-Dinkes/VII/2020
    tanggal: 2020-07-16
  spp: {nomor: 600/186/PPK-Dinkes/VII/2020, tanggal: 2020-07-17}
  ba-pemeriksaan-hasil:
    nomor: 600/209/PPK-Dinkes/VIII/2020
    tanggal: 2020-08-11
    tempat: Gudang Dinas Kesehatan
    permohonan_nomor: 14/CDS/VIII/2020
    permohonan_tanggal: 2020-08-10
    hasil_periksa:
      - {uraian: Kursi tunggu empat dudukan, volume_kontrak: 45 unit, volume_diterima: 45 unit, mutu: Sesuai dengan spesifikasi, sesuai: ya}
  bast: {nomor: 600/211/PPK-Dinkes/VIII/2020, tanggal: 2020-08-12, tempat: Gudang Dinas Kesehatan}
  penyerahan-ke-pa: {nomor: 600/212/PPK-Dinkes/VIII/2020, tanggal: 2020-08-12}
  ba-pembayaran: {nomor: 600/214/PPK-Dinkes/VIII/2020, tanggal: 2020-08-14, tagihan: 15/CDS/VIII/2020 tanggal 13 Agustus 2020}

  sp-pemeriksaan-administratif: {nomor: 800/54/SP/Dinkes/VIII/2020, tanggal: 2020-08-13}
  hasil-periksa-administratif:
    nomor: 800/55/LK/Dinkes/VIII/2020
    tanggal: 2020-08-18
    dokumen_diperiksa:
      - {tahap: Pelaksanaan kontrak, dokumen: SPK dan berita acara serah terima, ada: ya, sesuai: ya}
  ba-periksa-administratif:
    nomor: 800/56/BA/Dinkes/VIII/2020
    tanggal: 2020-08-19
    tempat: Kantor Dinas Kesehatan
    hasil_tahap:
      - {uraian: Pelaksanaan kontrak dan serah terima, hasil: Dokumen lengkap dan sesuai}
  belanja: {jenis: barang biasa}
