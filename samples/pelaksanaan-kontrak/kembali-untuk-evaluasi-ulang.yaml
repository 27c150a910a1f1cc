# PA/KPA menolak hasil pemilihan; Pokja melaksanakan evaluasi ulang, maka kasus ini dikembalikan. Data semua naskahnya
# terisi. Baris 5 huruf c: "... pokja melaksanakan evaluasi ulang / penawaran ulang / tender ulang".
kasus: kembali-untuk-evaluasi-ulang
sop: pelaksanaan-kontrak
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01

paket:
  kode_rup: "25100006"
  kode_tender: "7100006"
  nama: Peningkatan Ruas Jalan Kabupaten
  jenis: konstruksi
  pagu: 24750000000
  hps: 24500000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.03.1.03.01.15.03.5.2.3
  lokasi: Kecamatan Batumandi
  kelompok_kerja: Kelompok Kerja Pemilihan 1

pejabat:
  pa:
    nama: Nama PA Pekerjaan Umum Contoh
    nip: "000000000000000141"
    pangkat: Pembina Utama Muda (IV/c)
    jabatan: Kepala Dinas Pekerjaan Umum dan Penataan Ruang selaku Pengguna Anggaran
  ppk:
    nama: Nama PPK Pekerjaan Umum Contoh
    nip: "000000000000000132"
    pangkat: Penata Tingkat I (III/d)
    jabatan: Pejabat Pembuat Komitmen Dinas Pekerjaan Umum dan Penataan Ruang
    alamat: Jalan Contoh Nomor 4, Paringin
  kepala_ukpbj:
    nama: Nama Kepala Bagian Contoh
    nip: "000000000000000001"
    pangkat: Pembina (IV/a)
    jabatan: Kepala Bagian Pengadaan Barang dan Jasa
  pokja:
    - nama: Nama Ketua Pokja Satu
      nip: "000000000000000121"
      pangkat: Penata (III/c)
      jabatan: Ketua
      sertifikat: CONTOH-0000121
    - nama: Nama Anggota Pokja Satu
      nip: "000000000000000122"
      pangkat: Penata Muda (III/a)
      jabatan: Anggota
      sertifikat: CONTOH-0000122
    - nama: Nama Anggota Pokja Dua
      nip: "000000000000000123"
      pangkat: Penata Muda (III/a)
      jabatan: Anggota
      sertifikat: CONTOH-0000123

penyedia:
  - nama: PT Contoh Tiga Belas
    npwp: "00.131.242.6-735.000"
    nib: "0000000000131"
    alamat: Jalan Contoh Nomor 30, Banjarmasin
    wakil: {nama: Nama Wakil Tiga Belas, jabatan: Direktur Utama}
    penawaran:
      nomor: 41/CTB/III/2020
      tanggal: 2020-03-02
      harga: 23870000000
      peringkat: 1
  - nama: PT Contoh Empat Belas
    npwp: "00.141.252.7-735.000"
    nib: "0000000000141"
    alamat: Jalan Contoh Nomor 31, Banjarbaru
    wakil: {nama: Nama Wakil Empat Belas, jabatan: Direktur}
    penawaran:
      nomor: 19/CEB/2020
      tanggal: 2020-03-03
      harga: 24110000000
      peringkat: 2

fakta:
  hasil_disetujui: false
  sepakat: false
  keputusan_pa: evaluasi-ulang

isian:
  sk-pokja:
    nomor: 21 Tahun 2020
    tanggal: 2020-02-10
  ba-penetapan-pemenang:
    nomor: 027/31/BA-PENETAPAN/PBJ/III/2020
    tanggal: 2020-03-16
  laporan-hasil-pemilihan:
    nomor: 027/40/LHP/PBJ/III/2020
    tanggal: 2020-03-30
    kronologi:
      - tahapan: Pengumuman tender
        tanggal: 2020-02-17
      - tahapan: Pembukaan penawaran
        tanggal: 2020-03-04
      - tahapan: Penetapan pemenang
        tanggal: 2020-03-16
    sanggah: []
  tembusan-hasil:
    nomor: 027/41/HASIL/PBJ/IV/2020
    tanggal: 2020-04-01
    lampiran: 1 (satu) berkas
  keputusan-reviu-hasil:
    nomor: 600/112/REVIU-HASIL/PUPR/IV/2020
    tanggal: 2020-04-03
    butir_reviu:
      - uraian: Kesesuaian proses pemilihan dengan dokumen pemilihan
        sesuai: true
      - uraian: Kebenaran hasil evaluasi teknis
        sesuai: false
        catatan: Kapasitas alat pencampur aspal pemenang di bawah yang disyaratkan
      - uraian: Kewajaran harga penetapan terhadap HPS
        sesuai: true
    alasan_penolakan:
      - uraian: kapasitas alat pencampur aspal yang ditawarkan pemenang di bawah yang disyaratkan dokumen pemilihan
    bukti_dukung:
      - uraian: surat dukungan alat yang dilampirkan pada penawaran pemenang
      - uraian: bab spesifikasi teknis dokumen pemilihan tentang peralatan utama
  ba-pembahasan-perselisihan:
    nomor: 027/44/BA-PEMBAHASAN/PBJ/IV/2020
    tanggal: 2020-04-07
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    perselisihan:
      - uraian: Kapasitas alat pencampur aspal yang ditawarkan pemenang
        pendapat_pejabat: Kapasitas satu alat tidak memenuhi syarat sehingga penawaran seharusnya gugur pada evaluasi teknis.
        pendapat_pokja: Kapasitas dua alat yang ditawarkan bersama-sama memenuhi syarat.
  keputusan-pa:
    nomor: 600/7/KEP-PA/PUPR/2020
    tanggal: 2020-04-09
    pertimbangan:
      - uraian: dokumen pemilihan mensyaratkan kapasitas setiap alat, bukan jumlah kapasitas seluruh alat
      - uraian: dengan demikian evaluasi teknis perlu dilaksanakan kembali terhadap seluruh penawaran
