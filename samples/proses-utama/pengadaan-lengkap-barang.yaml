# Tender barang dengan pascakualifikasi dari baris 1 sampai Selesai, beserta data semua naskahnya.
# Adendum tanpa persetujuan PPK (tender-seleksi/4), satu sanggah (tender-seleksi/13 huruf b), dan
# "Surat Perintah Pengiriman (SPP) untuk pengadaan barang" (pelaksanaan-kontrak/10).
kasus: pengadaan-lengkap-barang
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
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.23.11.5.2.3
  lokasi: Gudang Dinas Kesehatan, Jalan Contoh Nomor 2, Paringin
  kelompok_kerja: Kelompok Kerja Pemilihan 1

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
  pejabat_penandatangan_kontrak:
    nama: Nama PPK Contoh
    nip: "000000000000000102"
    pangkat: Penata Tingkat I (III/d)
    jabatan: Pejabat Pembuat Komitmen Dinas Kesehatan
    sk: Keputusan Pengguna Anggaran Nomor 800/10/Dinkes/2020 tanggal 13 Januari 2020
    alamat: Jalan Contoh Nomor 2, Paringin
  pjphp_pphp:
    nama: Nama PjPHP Dinas Kesehatan Contoh
    nip: "000000000000000103"
    pangkat: Penata Muda Tingkat I (III/b)
    jabatan: Ketua Panitia Pemeriksa Hasil Pekerjaan
    sk: Keputusan Pengguna Anggaran Nomor 800/11/Dinkes/2020 tanggal 13 Januari 2020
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
  - nama: CV Contoh Lima
    npwp: "00.555.666.7-735.000"
    nib: "0000000000055"
    alamat: Jalan Contoh Nomor 15, Paringin
    wakil: {nama: Nama Wakil Lima, jabatan: Direktur}
    penawaran:
      nomor: 05/CL/VII/2020
      tanggal: 2020-07-29
      harga: 2120000000
      gugur: Spesifikasi sasis tidak memenuhi syarat
      tahap_gugur: teknis
  - nama: PT Contoh Enam
    npwp: "00.666.777.8-735.000"
    nib: "0000000000066"
    alamat: Jalan Contoh Nomor 16, Banjarmasin
    wakil: {nama: Nama Wakil Enam, jabatan: Direktur Utama}
    penawaran:
      nomor: 612/PCE/2020
      tanggal: 2020-07-30
      harga: 2290000000
      harga_terkoreksi: 2295000000
      peringkat: 1
    pkp: true
  - nama: PT Contoh Tujuh
    npwp: "00.777.888.9-735.000"
    nib: "0000000000077"
    alamat: Jalan Contoh Nomor 17, Banjarbaru
    wakil: {nama: Nama Wakil Tujuh, jabatan: Direktur}
    penawaran:
      nomor: 077/PEN-AMB/VII/2020
      tanggal: 2020-07-30
      harga: 2318000000
      peringkat: 2
  - nama: CV Contoh Delapan
    npwp: "00.888.999.0-735.000"
    nib: "0000000000088"
    alamat: Jalan Contoh Nomor 18, Amuntai
    wakil: {nama: Nama Wakil Delapan, jabatan: Direktur}
    penawaran:
      nomor: 8/CD-P/2020
      tanggal: 2020-07-28
      harga: 2349000000
      gugur: Surat dukungan agen pemegang merek tidak disampaikan
      tahap_gugur: administrasi

fakta:
  perlu_asistensi: false
  spek_rab_disetujui: true
  perlu_pendampingan: false
  dokumen_lengkap: true
  metode_kualifikasi: pascakualifikasi
  perubahan_dokumen: [lainnya]
  jumlah_penawaran: 4
  ada_sanggah: true
  sanggah_diterima: false
  hasil_disetujui: true
  anggaran_tersedia: true
  hasil_sesuai: [false, true]
  administrasi_sesuai: true

isian:
  laporan-reviu-spek-rab:
    nomor: 600/221/PPK-Dinkes/VI/2020
    tanggal: 2020-06-29
    nilai_rab: 2370000000
    butir_reviu:
      - uraian: Kesesuaian spesifikasi teknis dengan kebutuhan
        sesuai: true
      - uraian: Kelengkapan uraian spesifikasi tanpa menyebut merek
        sesuai: false
        temuan: Defibrilator disebut dengan mereknya
        rekomendasi: Merek diganti dengan uraian fungsi dan kinerja
      - uraian: Kesesuaian RAB dengan RKA dan pagu DPA
        sesuai: true
    kesimpulan: Spesifikasi teknis dan RAB sesuai dengan kebutuhan dan pagu anggaran setelah rekomendasi di atas dilaksanakan.
  persetujuan-spek-rab:
    nomor: 600/223/Dinkes/VI/2020
    tanggal: 2020-06-30
  hps:
    nomor: 600/228/PPK-Dinkes/VII/2020
    tanggal: 2020-07-02
    sumber_data:
      - uraian: daftar harga kendaraan dari agen pemegang merek bulan Juni 2020
      - uraian: kontrak pengadaan mobil ambulans Tahun Anggaran 2019
    rincian:
      - uraian: Mobil ambulans transpor
        volume: 3 unit
        harga_satuan: 512000000
        jumlah: 1536000000
      - uraian: Mobil ambulans gawat darurat
        volume: 1 unit
        harga_satuan: 602181818
        jumlah: 602181818
    ppn: 213818182
    batas_akhir: 2020-07-28
  dok-persiapan-pengadaan:
    - nomor: 600/230/PPK-Dinkes/VII/2020
      tanggal: 2020-07-02
      isi_bundel:
        - dokumen: Spesifikasi teknis
          nomor: 600/227/PPK-Dinkes/VII/2020
          tanggal: 2020-07-02
        - dokumen: Harga Perkiraan Sendiri
          nomor: 600/228/PPK-Dinkes/VII/2020
          tanggal: 2020-07-02
        - dokumen: Rancangan kontrak
          nomor: 600/229/PPK-Dinkes/VII/2020
          tanggal: 2020-07-02
    - nomor: 600/231/PPK-Dinkes/VII/2020
      tanggal: 2020-07-03
      isi_bundel:
        - dokumen: Spesifikasi teknis
          nomor: 600/227/PPK-Dinkes/VII/2020
          tanggal: 2020-07-02
          keterangan: Bagian I
        - dokumen: Harga Perkiraan Sendiri
          nomor: 600/228/PPK-Dinkes/VII/2020
          tanggal: 2020-07-02
          keterangan: Bagian II
        - dokumen: Rancangan kontrak
          nomor: 600/229/PPK-Dinkes/VII/2020
          tanggal: 2020-07-02
          keterangan: Bagian III
  permohonan-pemilihan:
    nomor: 600/233/PPK-Dinkes/VII/2020
    tanggal: 2020-07-08
    rka_dpa: DPA Dinas Kesehatan Nomor 900/12/DPA/2020 tanggal 2 Januari 2020
    waktu_penggunaan: mobil ambulans digunakan puskesmas mulai bulan Desember 2020
  sk-pokja:
    nomor: 47 Tahun 2020
    tanggal: 2020-07-10
    beban_biaya: APBD Kabupaten Balangan Tahun Anggaran 2020
    tugas:
      - uraian: melaksanakan reviu dokumen persiapan pengadaan
      - uraian: menyusun jadwal dan dokumen pemilihan
      - uraian: melaksanakan tender sampai dengan pelaporan hasilnya
  ba-reviu-dpp:
    nomor: 027/76/BA-REVIU/PBJ/VII/2020
    tanggal: 2020-07-14
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    butir_reviu:
      - uraian: Spesifikasi teknis
        sesuai: true
      - uraian: Harga perkiraan sendiri
        sesuai: true
      - uraian: Rancangan kontrak
        sesuai: true
  penetapan-metode:
    nomor: 027/77/BA-METODE/PBJ/VII/2020
    tanggal: 2020-07-15
    tempat: Ruang Pokja Pemilihan
    pertimbangan:
      - uraian: barang bersifat tidak kompleks sehingga kualifikasi dapat dinilai bersamaan dengan evaluasi penawaran
      - uraian: spesifikasi barang dapat diuraikan secara jelas sehingga penawaran dapat dibandingkan menurut harganya
    metode_evaluasi: Harga terendah
    metode_penyampaian: Satu file
  jadwal-pemilihan:
    nomor: 027/77/JADWAL/PBJ/VII/2020
    tanggal: 2020-07-15
    zona_waktu: WITA
    tahapan:
      - {tahap: "Pengumuman tender, pendaftaran, dan unduh dokumen pemilihan", mulai: 2020-07-20, selesai: 2020-07-27, jenis_hari: kerja}
      - {tahap: Pemberian penjelasan, mulai: 2020-07-23, jam_mulai: "10.00", selesai: 2020-07-23, jam_selesai: "11.30", jenis_hari: kerja, keterangan: Melalui SPSE}
      - {tahap: Pemasukan penawaran, mulai: 2020-07-24, selesai: 2020-07-28, jam_selesai: "10.00", jenis_hari: kalender}
      - {tahap: "Pembukaan dan evaluasi penawaran, termasuk kualifikasi", mulai: 2020-07-28, selesai: 2020-08-06, jenis_hari: kerja}
      - {tahap: Penetapan pemenang, mulai: 2020-08-07, selesai: 2020-08-07, jenis_hari: kerja}
      - {tahap: Pengumuman pemenang, mulai: 2020-08-10, selesai: 2020-08-10, jenis_hari: kerja}
      - {tahap: Masa sanggah, mulai: 2020-08-11, selesai: 2020-08-18, jenis_hari: kerja}
  dok-pemilihan:
    nomor: 027/78/DOKPIL/PBJ/VII/2020
    tanggal: 2020-07-16
  pengumuman-tender:
    nomor: 027/80/PENG-TENDER/PBJ/VII/2020
    tanggal: 2020-07-20
    uraian_singkat: Pengadaan empat unit mobil ambulans beserta kelengkapan medisnya.
    syarat_peserta:
      - uraian: memiliki izin usaha perdagangan kendaraan bermotor atau alat kesehatan
      - uraian: memiliki surat dukungan dari agen pemegang merek
      - uraian: tidak masuk dalam daftar hitam
    jadwal:
      - tahapan: Pendaftaran dan pengunduhan dokumen pemilihan
        mulai: 2020-07-20
        selesai: 2020-07-27
      - tahapan: Pemberian penjelasan
        mulai: 2020-07-23
        selesai: 2020-07-23
        waktu: 10.00-11.30
      - tahapan: Pemasukan penawaran
        mulai: 2020-07-24
        selesai: 2020-07-28
        waktu: sampai 10.00
      - tahapan: Pembukaan dan evaluasi penawaran
        mulai: 2020-07-28
        selesai: 2020-08-06
  bapp:
    nomor: 027/84/BAPP/PBJ/VII/2020
    tanggal: 2020-07-23
    tempat: aplikasi SPSE
    waktu: 10.00 s.d. 11.30 WITA
    pokok_penjelasan:
      - uraian: spesifikasi dan lingkup pekerjaan
      - uraian: tata cara penyampaian penawaran
    tanya_jawab:
      - peserta: PT Contoh Tujuh
        pertanyaan: Apakah batas akhir pemasukan penawaran dapat diundurkan?
        jawaban: Dapat, dituangkan dalam adendum.
  usulan-perubahan:
    nomor: 027/84/USUL-PERUBAHAN/PBJ/VII/2020
    tanggal: 2020-07-23
    perubahan:
      - bagian: Lembar data pemilihan, masa berlaku surat dukungan
        semula: 30 hari kalender
        menjadi: 45 hari kalender
        alasan: Waktu penerbitan surat dukungan oleh agen pemegang merek
  adendum:
    nomor: 027/85/BA-ADENDUM/PBJ/VII/2020
    tanggal: 2020-07-24
    tempat: Ruang Pokja Pemilihan
    nomor_adendum: "1"
    perubahan:
      - bagian: Lembar data pemilihan, masa berlaku surat dukungan
        semula: 30 hari kalender
        menjadi: 45 hari kalender
    perubahan_jadwal:
      - tahapan: Batas akhir pemasukan penawaran
        semula: 28 Juli 2020
        menjadi: 30 Juli 2020
  ba-evaluasi:
    nomor: 027/92/BA-EVALUASI/PBJ/VIII/2020
    tanggal: 2020-08-06
    tempat: Ruang Pokja Pemilihan
    tanggal_pembukaan: 2020-07-30
    kertas_kerja: kertas kerja evaluasi penawaran yang tersimpan pada SPSE
  ba-klarifikasi-negosiasi:
    nomor: 027/92/BA-KLARIFIKASI/PBJ/VIII/2020
    tanggal: 2020-08-06
    tempat: Ruang Pokja Pemilihan
    klarifikasi:
      - hal: Jadwal pengiriman mobil ambulans gawat darurat
        penjelasan: Karoseri diselesaikan paling lambat minggu kesepuluh setelah surat perintah pengiriman
        kesimpulan: Sesuai dengan jadwal yang diminta
    alasan_tanpa_negosiasi: pemenang ditentukan menurut harga terendah di antara dua penawaran yang memenuhi syarat
  bahp:
    nomor: 027/93/BAHP/PBJ/VIII/2020
    tanggal: 2020-08-07
    tempat: Ruang Pokja Pemilihan
    ringkasan:
      - tahapan: Pengumuman tender
        tanggal: 2020-07-20
        hasil: Diumumkan melalui SPSE
      - tahapan: Pemberian penjelasan
        tanggal: 2020-07-23
        hasil: Ditindaklanjuti dengan adendum
      - tahapan: Pembukaan penawaran
        tanggal: 2020-07-30
        hasil: Empat penawaran dapat dibuka
      - tahapan: Evaluasi penawaran
        tanggal: 2020-08-06
        hasil: Dua penawaran memenuhi syarat dan dua penawaran gugur
    hal_khusus:
      - uraian: batas akhir pemasukan penawaran diundurkan dua hari melalui adendum
  ba-penetapan-pemenang:
    nomor: 027/93/BA-PENETAPAN/PBJ/VIII/2020
    tanggal: 2020-08-07
    tempat: Ruang Pokja Pemilihan
  pengumuman-pemenang:
    nomor: 027/94/PENG/PBJ/VIII/2020
    tanggal: 2020-08-10
    sanggah_mulai: 2020-08-11
    sanggah_akhir: 2020-08-18
  laporan-hasil-pemilihan:
    nomor: 027/99/LHP/PBJ/VIII/2020
    tanggal: 2020-08-24
    kronologi:
      - tahapan: Pengumuman tender
        tanggal: 2020-07-20
      - tahapan: Pemberian penjelasan
        tanggal: 2020-07-23
      - tahapan: Batas akhir pemasukan penawaran
        tanggal: 2020-07-30
        keterangan: Empat penawaran
      - tahapan: Penetapan pemenang
        tanggal: 2020-08-07
      - tahapan: Jawaban sanggah
        tanggal: 2020-08-19
    sanggah:
      - penyanggah: PT Contoh Tujuh
        pokok: Koreksi aritmatik atas penawaran pemenang
        jawaban: Koreksi aritmatik sesuai dengan dokumen pemilihan; sanggah tidak diterima.
  tembusan-hasil:
    nomor: 027/100/HASIL/PBJ/VIII/2020
    tanggal: 2020-08-24
  keputusan-reviu-hasil:
    nomor: 600/305/PPK-Dinkes/VIII/2020
    tanggal: 2020-08-25
    butir_reviu:
      - uraian: Kesesuaian proses tender dengan dokumen pemilihan dan adendumnya
        sesuai: true
      - uraian: Kebenaran hasil evaluasi administrasi, teknis, dan harga
        sesuai: true
        catatan: Koreksi aritmatik atas penawaran pemenang telah diperiksa
      - uraian: Kewajaran harga penetapan terhadap HPS dan pagu anggaran
        sesuai: true
      - uraian: Penyelesaian sanggah
        sesuai: true
  sppbj:
    nomor: 600/306/PPK-Dinkes/VIII/2020
    tanggal: 2020-08-26
    jaminan_nilai: 114750000
    jaminan_hari: 104
    batas_tanda_tangan: 2020-09-09
  kontrak:
    nomor: 600/314/KONTRAK/PPK-Dinkes/IX/2020
    tanggal: 2020-09-02
    jenis: harga satuan # koreksi aritmatik tidak mengubah harga lumsum
    nilai: 2295000000
    lingkup: pengadaan empat unit mobil ambulans beserta kelengkapan medisnya
    mulai: 2020-09-03
    selesai: 2020-12-01
    masa_hari: 90
    denda: 1/1000 (satu per seribu) dari nilai kontrak
    barang:
      - uraian: Mobil ambulans transpor
        spesifikasi: 1.500 cc, dengan tandu, tabung oksigen, dan lemari obat
        kuantitas: 3
        satuan: unit
        harga_satuan: 550000000
      - uraian: Mobil ambulans gawat darurat
        spesifikasi: 2.500 cc, dengan defibrilator dan ventilator transpor
        kuantitas: 1
        satuan: unit
        harga_satuan: 645000000
  spp:
    nomor: 600/315/PPK-Dinkes/IX/2020
    tanggal: 2020-09-03
    syarat_kemas: kelengkapan medis dikemas terpisah dalam peti kayu
  ba-pemeriksaan-hasil:
    - nomor: 600/399/PPK-Dinkes/XI/2020
      tanggal: 2020-11-23
      tempat: Gudang Dinas Kesehatan
      permohonan_nomor: 640/PCE/XI/2020
      permohonan_tanggal: 2020-11-20
      laporan_penyedia: 639/PCE/XI/2020 tanggal 20 November 2020
      hasil_periksa:
        - uraian: Mobil ambulans transpor
          volume_kontrak: 3 unit
          volume_diterima: 3 unit
          mutu: Sesuai dengan spesifikasi
          sesuai: true
        - uraian: Mobil ambulans gawat darurat
          volume_kontrak: 1 unit
          volume_diterima: 1 unit
          mutu: Ventilator transpor tidak berfungsi
          sesuai: false
          cacat: Sensor aliran ventilator rusak
      batas_perbaikan: 2020-12-01
    - nomor: 600/404/PPK-Dinkes/XII/2020
      tanggal: 2020-12-01
      tempat: Gudang Dinas Kesehatan
      permohonan_nomor: 648/PCE/XI/2020
      permohonan_tanggal: 2020-11-30
      pemeriksaan_terdahulu: 600/399/PPK-Dinkes/XI/2020 tanggal 23 November 2020
      hasil_periksa:
        - uraian: Mobil ambulans transpor
          volume_kontrak: 3 unit
          volume_diterima: 3 unit
          mutu: Sesuai dengan spesifikasi
          sesuai: true
        - uraian: Mobil ambulans gawat darurat
          volume_kontrak: 1 unit
          volume_diterima: 1 unit
          mutu: Sesuai dengan spesifikasi; ventilator telah diganti
          sesuai: true
  sp-pemeriksaan-administratif:
    nomor: 800/78/SP/Dinkes/XII/2020
    tanggal: 2020-12-07
  hasil-periksa-administratif:
    nomor: 800/81/LK/Dinkes/XII/2020
    tanggal: 2020-12-10
    dokumen_diperiksa:
      - tahap: Perencanaan pengadaan
        dokumen: RUP dan pengumumannya pada SIRUP
        ada: true
        sesuai: true
      - tahap: Persiapan pengadaan
        dokumen: Spesifikasi teknis, HPS, dan rancangan kontrak
        ada: true
        sesuai: true
      - tahap: Pemilihan penyedia
        dokumen: Laporan hasil pemilihan beserta lampirannya
        ada: true
        sesuai: true
      - tahap: Pelaksanaan kontrak
        dokumen: SPPBJ, kontrak, jaminan pelaksanaan, dan SPP
        ada: true
        sesuai: true
      - tahap: Serah terima
        dokumen: Berita acara pemeriksaan pengiriman barang dan BAST
        ada: true
        sesuai: true
  ba-periksa-administratif:
    nomor: 800/82/BA/Dinkes/XII/2020
    tanggal: 2020-12-11
    tempat: Kantor Dinas Kesehatan
    hasil_tahap:
      - uraian: Perencanaan dan persiapan pengadaan
        hasil: Dokumen lengkap dan sesuai
      - uraian: Pemilihan penyedia
        hasil: Dokumen lengkap dan sesuai
      - uraian: Pelaksanaan kontrak dan serah terima
        hasil: Dokumen lengkap dan sesuai
  bast:
    nomor: 600/406/PPK-Dinkes/XII/2020
    tanggal: 2020-12-04
    tempat: Gudang Dinas Kesehatan
    masa_pemeliharaan: garansi pabrik selama 24 bulan sejak serah terima
  # Naskah pelengkap, yang tidak disebut baris mana pun.
  pakta-integritas:
    - nomor: 027/75/PAKTA/PBJ/VII/2020
      tanggal: 2020-07-13
      pihak: Pokja Pemilihan
    - nomor: 027/75.1/PAKTA/PBJ/VII/2020
      tanggal: 2020-07-13
      pihak: Pejabat Pembuat Komitmen
  daftar-hadir:
    nomor: 027/76.1/DAFTAR-HADIR/PBJ/VII/2020
    tanggal: 2020-07-14
    acara: Reviu dokumen persiapan pengadaan
    sebut_paket: true
    waktu: 09.00 s.d. 11.30 WITA
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    hadirin:
      - nama: Nama PPK Contoh
        jabatan: Pejabat Pembuat Komitmen
        instansi: Dinas Kesehatan
      - nama: Nama Ketua Pokja Satu
        jabatan: Ketua
        instansi: Kelompok Kerja Pemilihan 1
      - nama: Nama Anggota Pokja Satu
        jabatan: Anggota
        instansi: Kelompok Kerja Pemilihan 1
      - nama: Nama Anggota Pokja Dua
        jabatan: Anggota
        instansi: Kelompok Kerja Pemilihan 1
  ba-pembukaan-penawaran:
    nomor: 027/88/BA-PEMBUKAAN/PBJ/VII/2020
    tanggal: 2020-07-30
    tempat: Ruang Pokja Pemilihan dan melalui SPSE
    waktu: 10.30 WITA
    harga_dibuka: true
  jawaban-sanggah:
    nomor: 027/97/JAWAB-SANGGAH/PBJ/VIII/2020
    tanggal: 2020-08-19
    penyanggah: PT Contoh Tujuh
    alamat_penyanggah: Jalan Contoh Nomor 17, Banjarbaru
    nomor_sanggah: 091/SANGGAH/VIII/2020
    tanggal_sanggah: 2020-08-14
    pokok_sanggah:
      - uraian: Koreksi aritmatik atas penawaran pemenang mengubah harga penawaran.
        jawaban: Koreksi aritmatik dilakukan sesuai dengan dokumen pemilihan dan tidak mengubah peringkat.
        benar: false
    benar: false
  ba-rapat-persiapan-kontrak:
    nomor: 600/310/PPK-Dinkes/VIII/2020
    tanggal: 2020-08-31
    tempat: Kantor Dinas Kesehatan
    waktu: 09.00 s.d. 11.00 WITA
    pembahasan:
      - pokok: Finalisasi rancangan kontrak
        kesepakatan: Rancangan kontrak disesuaikan dengan adendum dokumen pemilihan; harga tidak berubah.
      - pokok: Jaminan pelaksanaan
        kesepakatan: Diserahkan sebelum penandatanganan kontrak dengan masa berlaku 104 (seratus empat) hari kalender.
      - pokok: Pengiriman
        kesepakatan: Seluruh kendaraan dikirim ke Gudang Dinas Kesehatan beserta dokumen kendaraannya.
    rencana_tanda_tangan: 2020-09-02
  penilaian-kinerja-penyedia:
    nomor: 600/412/PPK-Dinkes/XII/2020
    tanggal: 2020-12-14
    aspek:
      - uraian: Kualitas dan kuantitas
        indikator: Kesesuaian barang dengan spesifikasi dan volume dalam kontrak
        bobot: 30
        skor: "2"
        nilai: "0,60"
      - uraian: Biaya
        indikator: Kemampuan mengendalikan biaya dalam nilai kontrak
        bobot: 20
        skor: "3"
        nilai: "0,60"
      - uraian: Waktu
        indikator: Ketepatan pengiriman terhadap jadwal
        bobot: 30
        skor: "3"
        nilai: "0,90"
      - uraian: Layanan
        indikator: Komunikasi dan kecepatan menanggapi permintaan
        bobot: 20
        skor: "3"
        nilai: "0,60"
    nilai_kinerja: "2,70"
    kategori: Baik
    catatan: Ventilator transpor pada satu unit diganti sebelum serah terima.
  belanja: {jenis: barang biasa}
