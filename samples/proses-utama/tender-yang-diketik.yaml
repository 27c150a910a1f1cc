# Yang tinggal diketik dari pengadaan-lengkap-barang.yaml: lihat seleksi-yang-diketik.yaml.
kasus: tender-yang-diketik
sop: proses-utama
regulasi: perbup-balangan-21-2020
tanggal: 2020-07-06

paket:
  kode_rup: "25100009"
  kode_tender: "7100009"
  nama: Pengadaan Mobil Ambulans Puskesmas
  jenis: barang
  pagu: 2400000000
  hps: 2352000000
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.23.11.5.2.3
  kelompok_kerja: Kelompok Kerja Pemilihan 1

penyedia:
  - nama: CV Contoh Lima
    npwp: "00.555.666.7-735.000"
    penawaran: {nomor: 05/CL/VII/2020, tanggal: 2020-07-29, harga: 2120000000, gugur: Spesifikasi sasis tidak memenuhi syarat, tahap_gugur: teknis}
  - nama: PT Contoh Enam
    npwp: "00.666.777.8-735.000"
    alamat: Jalan Contoh Nomor 16, Banjarmasin
    wakil: {nama: Nama Wakil Enam, jabatan: Direktur Utama}
    penawaran: {nomor: 612/PCE/2020, tanggal: 2020-07-30, harga: 2290000000, harga_terkoreksi: 2295000000, memenuhi: ya}
    pkp: true
  - nama: PT Contoh Tujuh
    npwp: "00.777.888.9-735.000"
    alamat: Jalan Contoh Nomor 17, Banjarbaru
    penawaran: {nomor: 077/PEN-AMB/VII/2020, tanggal: 2020-07-30, harga: 2318000000, memenuhi: ya}
  - nama: CV Contoh Delapan
    npwp: "00.888.999.0-735.000"
    penawaran: {nomor: 8/CD-P/2020, tanggal: 2020-07-28, harga: 2349000000, gugur: Surat dukungan agen pemegang merek tidak disampaikan, tahap_gugur: administrasi}

fakta:
  perlu_asistensi: tidak
  spek_rab_disetujui: ya
  perlu_pendampingan: tidak
  dokumen_lengkap: ya
  metode_kualifikasi: pascakualifikasi
  perubahan_dokumen: [lainnya]
  jumlah_penawaran: 4
  ada_sanggah: ya
  sanggah_diterima: tidak
  hasil_disetujui: ya
  anggaran_tersedia: ya
  hasil_sesuai: [tidak, ya]
  administrasi_sesuai: ya

isian:
  jadwal: {pengumuman: 2020-07-20}
  laporan-reviu-spek-rab:
    nilai_rab: 2370000000
    butir_reviu:
      - {sesuai: ya}
      - sesuai: tidak
        temuan: Defibrilator disebut dengan mereknya
        rekomendasi: Merek diganti dengan uraian fungsi dan kinerja
      - {sesuai: ya}
    kesimpulan: Spesifikasi teknis dan RAB sesuai dengan kebutuhan dan pagu anggaran setelah rekomendasi di atas dilaksanakan.
  persetujuan-spek-rab: {nomor: 600/223/Dinkes/VI/2020}
  hps:
    sumber_data:
      - {uraian: daftar harga kendaraan dari agen pemegang merek bulan Juni 2020}
      - {uraian: kontrak pengadaan mobil ambulans Tahun Anggaran 2019}
    rincian:
      - {uraian: Mobil ambulans transpor, volume: 3 unit, harga_satuan: 512000000}
      - {uraian: Mobil ambulans gawat darurat, volume: 1 unit, harga_satuan: 602181818}
  dok-persiapan-pengadaan:
    - isi_bundel: [{nomor: 600/227/PPK-Dinkes/VII/2020}, {}, {nomor: 600/229/PPK-Dinkes/VII/2020}]
    - {}
  permohonan-pemilihan:
    rka_dpa: DPA Dinas Kesehatan Nomor 900/12/DPA/2020 tanggal 2 Januari 2020
    waktu_penggunaan: mobil ambulans digunakan puskesmas mulai bulan Desember 2020
  ba-reviu-dpp: {butir_reviu: [{sesuai: ya}, {sesuai: ya}, {sesuai: ya}]}
  dok-pemilihan: {nomor: 027/78/DOKPIL/PBJ/VII/2020}
  pengumuman-tender:
    uraian_singkat: Pengadaan empat unit mobil ambulans beserta kelengkapan medisnya.
    syarat_peserta:
      - {uraian: memiliki izin usaha perdagangan kendaraan bermotor atau alat kesehatan}
      - {uraian: memiliki surat dukungan dari agen pemegang merek}
      - {uraian: tidak masuk dalam daftar hitam}
  bapp:
    waktu: 10.00 s.d. 11.30 WITA
    tanya_jawab:
      - peserta: PT Contoh Tujuh
        pertanyaan: Apakah batas akhir pemasukan penawaran dapat diundurkan?
        jawaban: Dapat, dituangkan dalam adendum.
  usulan-perubahan:
    perubahan:
      - bagian: Lembar data pemilihan, masa berlaku surat dukungan
        semula: 30 hari kalender
        menjadi: 45 hari kalender
        alasan: Waktu penerbitan surat dukungan oleh agen pemegang merek
  adendum:
    perubahan_jadwal: [{tahapan: Batas akhir pemasukan penawaran, semula: 28 Juli 2020, menjadi: 30 Juli 2020}]
  ba-klarifikasi-negosiasi:
    alasan_tanpa_negosiasi: pemenang ditentukan menurut harga terendah di antara dua penawaran yang memenuhi syarat
    klarifikasi:
      - hal: Jadwal pengiriman mobil ambulans gawat darurat
        penjelasan: Karoseri diselesaikan paling lambat minggu kesepuluh setelah surat perintah pengiriman
        kesimpulan: Sesuai dengan jadwal yang diminta
  bahp: {hal_khusus: [{uraian: batas akhir pemasukan penawaran diundurkan dua hari melalui adendum}]}
  laporan-hasil-pemilihan:
    sanggah:
      - pokok: Koreksi aritmatik atas penawaran pemenang
        jawaban: Koreksi aritmatik sesuai dengan dokumen pemilihan; sanggah tidak diterima.
  keputusan-reviu-hasil:
    butir_reviu:
      - {sesuai: ya}
      - {sesuai: ya, catatan: Koreksi aritmatik atas penawaran pemenang telah diperiksa}
      - {sesuai: ya}
      - {sesuai: ya}
  kontrak:
    jenis: harga satuan
    lingkup: pengadaan empat unit mobil ambulans beserta kelengkapan medisnya
    masa_hari: 90
    barang:
      - spesifikasi: 1.500 cc, dengan tandu, tabung oksigen, dan lemari obat
        harga_satuan: 550000000
      - spesifikasi: 2.500 cc, dengan defibrilator dan ventilator transpor
        harga_satuan: 645000000
  spp: {syarat_kemas: kelengkapan medis dikemas terpisah dalam peti kayu}
  ba-pemeriksaan-hasil:
    - permohonan_nomor: 640/PCE/XI/2020
      permohonan_tanggal: 2020-11-25
      laporan_penyedia: 639/PCE/XI/2020 tanggal 20 November 2020
      hasil_periksa:
        - {volume_diterima: 3 unit, mutu: Sesuai dengan spesifikasi, sesuai: ya}
        - volume_diterima: 1 unit
          mutu: Ventilator transpor tidak berfungsi
          sesuai: tidak
          cacat: Sensor aliran ventilator rusak
      batas_perbaikan: 2020-12-09
    - permohonan_nomor: 648/PCE/XI/2020
      permohonan_tanggal: 2020-11-30
      hasil_periksa:
        - {volume_diterima: 3 unit, mutu: Sesuai dengan spesifikasi, sesuai: ya}
        - {volume_diterima: 1 unit, mutu: Sesuai dengan spesifikasi; ventilator telah diganti, sesuai: ya}
  sp-pemeriksaan-administratif: {nomor: 800/78/SP/Dinkes/XII/2020}
  hasil-periksa-administratif:
    dokumen_diperiksa:
      - {ada: ya, sesuai: ya}
      - {ada: ya, sesuai: ya}
      - {ada: ya, sesuai: ya}
      - {ada: ya, sesuai: ya}
      - {ada: ya, sesuai: ya}
  ba-periksa-administratif:
    hasil_tahap: [{hasil: Dokumen lengkap dan sesuai}, {hasil: Dokumen lengkap dan sesuai}, {hasil: Dokumen lengkap dan sesuai}]
  bast: {masa_pemeliharaan: garansi pabrik selama 24 bulan sejak serah terima, tanggal: 2020-12-08}
  # Naskah pelengkap, yang tidak disebut baris mana pun.
  pakta-integritas: [{}, {}]
  daftar-hadir:
    tanggal: 2020-07-14
    acara: Reviu dokumen persiapan pengadaan
    waktu: 09.00 s.d. 11.30 WITA
    sebut_paket: ya
  ba-pembukaan-penawaran: {}
  jawaban-sanggah:
    penyanggah: PT Contoh Tujuh
    nomor_sanggah: 091/SANGGAH/VIII/2020
    tanggal_sanggah: 2020-08-14
    pokok_sanggah:
      - uraian: Koreksi aritmatik atas penawaran pemenang mengubah harga penawaran.
        jawaban: Koreksi aritmatik dilakukan sesuai dengan dokumen pemilihan dan tidak mengubah peringkat.
        benar: tidak
  ba-rapat-persiapan-kontrak:
    pembahasan:
      - kesepakatan: Rancangan kontrak disesuaikan dengan adendum dokumen pemilihan; harga tidak berubah.
      - kesepakatan: Diserahkan sebelum penandatanganan kontrak dengan masa berlaku 104 (seratus empat) hari kalender.
      - kesepakatan: Seluruh kendaraan dikirim ke Gudang Dinas Kesehatan beserta dokumen kendaraannya.
  penilaian-kinerja-penyedia:
    aspek:
      - {skor: "2"}
      - {skor: "3"}
      - {skor: "3"}
      - {skor: "3"}
    kategori: Baik
    catatan: Ventilator transpor pada satu unit diganti sebelum serah terima.
  belanja: {jenis: barang biasa}
