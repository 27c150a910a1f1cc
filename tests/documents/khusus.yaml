# Isian yang pada suatu kasus di cases.py lain dari lengkap.yaml: naskah yang menolak, dan naskah yang dibuat lebih dari sekali.
kontrak-barang:
  ba-rapat-persiapan-kontrak:
    nomor: 027/142/BA-RAPAT-KONTRAK/DINKES/2020
    tanggal: 2020-05-08
    tempat: Ruang Rapat Dinas Kesehatan
    waktu: 09.00 sampai dengan 11.30 WITA
    pembahasan:
      - {pokok: Finalisasi rancangan kontrak, kesepakatan: Syarat khusus kontrak disesuaikan dengan adendum dokumen pemilihan dan hasil klarifikasi; tidak ada perubahan harga.}
      - {pokok: Jaminan pelaksanaan, kesepakatan: Diserahkan paling lambat tanggal 11 Mei 2020 dengan masa berlaku 194 (seratus sembilan puluh empat) hari kalender.}
      - {pokok: Jadwal dan tempat pengiriman, kesepakatan: Barang dikirim bertahap ke RSUD Contoh sesuai dengan jadwal pada lampiran kontrak.}
      - {pokok: Tata cara pembayaran, kesepakatan: Pembayaran sekaligus setelah serah terima.}
    rencana_tanda_tangan: 2020-05-11
  penilaian-kinerja-penyedia:
    nomor: 027/320/KINERJA-PENYEDIA/DINKES/2020
    tanggal: 2020-11-20
    aspek:
      - {uraian: Kualitas dan kuantitas, indikator: Kesesuaian hasil dengan spesifikasi dan volume dalam kontrak, bobot: 30, skor: "3", nilai: "0,90"}
      - {uraian: Biaya, indikator: Pengendalian biaya pelaksanaan dalam nilai kontrak, bobot: 20, skor: "3", nilai: "0,60"}
      - {uraian: Waktu, indikator: Ketepatan penyelesaian pekerjaan terhadap jadwal, bobot: 30, skor: "2", nilai: "0,60"}
      - {uraian: Layanan, indikator: Komunikasi dan kecepatan menanggapi permintaan, bobot: 20, skor: "2", nilai: "0,40"}
    nilai_kinerja: "2,50"
    kategori: Baik
    catatan: Pengiriman tahap kedua terlambat dua hari karena keadaan cuaca dan telah dikenai denda sesuai dengan kontrak.
  ba-pemeriksaan-hasil:
    nomor: 027/301/BA-PERIKSA/DINKES/2020
    tanggal: 2020-11-09
    tempat: RSUD Contoh, Paringin
    permohonan_nomor: 88/CS/XI/2020
    permohonan_tanggal: 2020-11-05
    hasil_periksa:
      - {uraian: Ranjang pasien elektrik, volume_kontrak: 120 unit, volume_diterima: 120 unit, mutu: Tiga motor berfungsi; rangka baja; roda berpengunci, sesuai: true}
      - {uraian: Lemari samping ranjang, volume_kontrak: 1.250 unit, volume_diterima: 1.250 unit, mutu: Sesuai contoh barang, sesuai: true}
kontrak-putaran:
  ba-pemeriksaan-hasil:
    - nomor: 027/298/BA-PERIKSA/DINKES/2020
      tanggal: 2020-11-02
      tempat: lokasi pekerjaan, Paringin
      permohonan_nomor: 85/CS/X/2020
      permohonan_tanggal: 2020-10-30
      laporan_penyedia: 84/CS/X/2020 tanggal 30 Oktober 2020
      hasil_periksa:
        - {uraian: Struktur dan arsitektur gedung rawat inap, volume_kontrak: 1 unit, volume_diterima: 1 unit, mutu: Uji beton K-300 memenuhi, sesuai: true}
        - {uraian: Utilitas (listrik dan pemipaan), volume_kontrak: 1 paket, volume_diterima: 1 paket, mutu: Uji tekan pipa tidak memenuhi, sesuai: false, cacat: Kebocoran pada sambungan pipa air bersih lantai dua}
      batas_perbaikan: 2020-11-06
    - nomor: 027/301/BA-PERIKSA/DINKES/2020
      tanggal: 2020-11-09
      tempat: lokasi pekerjaan, Paringin
      permohonan_nomor: 87/CS/XI/2020
      permohonan_tanggal: 2020-11-06
      pemeriksaan_terdahulu: 027/298/BA-PERIKSA/DINKES/2020 tanggal 2 November 2020
      hasil_periksa:
        - {uraian: Struktur dan arsitektur gedung rawat inap, volume_kontrak: 1 unit, volume_diterima: 1 unit, mutu: Uji beton K-300 memenuhi, sesuai: true}
        - {uraian: Utilitas (listrik dan pemipaan), volume_kontrak: 1 paket, volume_diterima: 1 paket, mutu: Uji tekan pipa memenuhi setelah perbaikan, sesuai: true}
  hasil-periksa-administratif:
    - nomor: 027/310/LK-ADM/DINKES/2020
      tanggal: 2020-11-13
      dokumen_diperiksa:
        - {tahap: Persiapan pengadaan, dokumen: "HPS, kerangka acuan kerja, dan rancangan kontrak", ada: true, sesuai: true}
        - {tahap: Pelaksanaan kontrak, dokumen: Jaminan pelaksanaan, ada: true, sesuai: false, catatan: Masa berlaku berakhir sebelum serah terima}
        - {tahap: Serah terima, dokumen: Laporan hasil pelaksanaan kontrak, ada: false, catatan: Agar dilampirkan}
    - nomor: 027/314/LK-ADM/DINKES/2020
      tanggal: 2020-11-17
      perbaikan: 027/312/DINKES/2020 tanggal 16 November 2020
      dokumen_diperiksa:
        - {tahap: Persiapan pengadaan, dokumen: "HPS, kerangka acuan kerja, dan rancangan kontrak", ada: true, sesuai: true}
        - {tahap: Pelaksanaan kontrak, dokumen: Jaminan pelaksanaan, ada: true, sesuai: true, catatan: Telah diperpanjang}
        - {tahap: Serah terima, dokumen: Laporan hasil pelaksanaan kontrak, ada: true, sesuai: true}
  ba-periksa-administratif:
    nomor: 027/316/BA-ADM/DINKES/2020
    tanggal: 2020-11-18
    tempat: Kantor Dinas Kesehatan
    perbaikan: 027/312/DINKES/2020 tanggal 16 November 2020
    hasil_tahap:
      - {uraian: Perencanaan dan persiapan pengadaan, hasil: Dokumen lengkap dan sesuai}
      - {uraian: Pemilihan penyedia, hasil: Dokumen lengkap dan sesuai}
      - {uraian: Pelaksanaan kontrak dan serah terima, hasil: Dokumen lengkap dan sesuai setelah jaminan pelaksanaan diperpanjang dan laporan dilampirkan}
perselisihan-sepakat: &ditolak # dipakai semua kasus perselisihan
  keputusan-reviu-hasil:
    nomor: 027/138/REVIU-HASIL/DINKES/2020
    tanggal: 2020-05-05
    butir_reviu:
      - {uraian: Kesesuaian proses pemilihan dengan dokumen pemilihan, sesuai: true}
      - {uraian: Kebenaran hasil evaluasi administrasi dan teknis, sesuai: false, catatan: Sertifikat tenaga ahli struktur pemenang telah berakhir}
      - {uraian: Kewajaran harga terhadap HPS, sesuai: true}
    alasan_penolakan:
      - {uraian: sertifikat kompetensi tenaga ahli struktur yang ditawarkan pemenang telah berakhir pada hari pembukaan penawaran}
      - {uraian: evaluasi teknis belum memuat klarifikasi atas sertifikat tersebut}
    bukti_dukung:
      - {uraian: salinan sertifikat kompetensi tenaga ahli struktur}
      - {uraian: tangkapan layar laman penerbit sertifikat tanggal 5 Mei 2020}
perselisihan-menerima: *ditolak
perselisihan-evaluasi-ulang: *ditolak
perselisihan-penawaran-ulang: *ditolak
perselisihan-tender-ulang: *ditolak
persiapan-putaran:
  ba-reviu-dpp:
    - nomor: 027/20/BA-REVIU/PBJ/2020
      tanggal: 2020-03-24
      tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
      butir_reviu:
        - {uraian: Kerangka acuan kerja dan spesifikasi teknis, sesuai: true}
        - {uraian: Harga Perkiraan Sendiri, sesuai: false, catatan: Sumber harga belum disebutkan, tindak_lanjut: Dilengkapi PPK}
    - nomor: 027/21/BA-REVIU/PBJ/2020
      tanggal: 2020-03-25
      tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
      butir_reviu:
        - {uraian: Kerangka acuan kerja dan spesifikasi teknis, sesuai: true}
        - {uraian: Harga Perkiraan Sendiri, sesuai: true, catatan: Sumber harga telah dilengkapi}
persiapan-prakualifikasi:
  penetapan-metode:
    nomor: 027/30/BA-METODE/PBJ/2020
    tanggal: 2020-04-01
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    pertimbangan:
      - {uraian: pekerjaan dilaksanakan oleh badan usaha jasa konsultansi dan memerlukan tenaga ahli yang berpengalaman}
      - {uraian: "mutu penawaran teknis menentukan hasil pekerjaan, sedangkan lingkup dan waktu pelaksanaannya dapat diuraikan dalam KAK"}
    metode_evaluasi: Kualitas dan biaya
    metode_penyampaian: Dua file
  jadwal-pemilihan:
    nomor: 027/31/JADWAL/PBJ/2020
    tanggal: 2020-04-02
    zona_waktu: WITA
    tahapan:
      - {tahap: Pengumuman prakualifikasi, mulai: 2020-04-06, jam_mulai: "08.00", selesai: 2020-04-15, jam_selesai: "16.00", jenis_hari: kerja}
      - {tahap: Pemasukan dokumen kualifikasi, mulai: 2020-04-07, selesai: 2020-04-20, jam_selesai: "16.00", jenis_hari: kerja}
      - {tahap: Evaluasi dan pembuktian kualifikasi, mulai: 2020-04-21, selesai: 2020-04-24, jenis_hari: kerja}
      - {tahap: Pengumuman hasil kualifikasi, mulai: 2020-04-27, selesai: 2020-04-27, jenis_hari: kerja}
      - {tahap: Undangan seleksi dan pemberian penjelasan, mulai: 2020-05-04, selesai: 2020-05-06, jenis_hari: kerja, keterangan: Kepada peserta dalam daftar pendek}
      - {tahap: Pemasukan dokumen penawaran, mulai: 2020-05-06, selesai: 2020-05-13, jam_selesai: "10.00", jenis_hari: kalender}
persiapan-pengadaan-reviu-ulang:
  laporan-reviu-spek-rab:
    - nomor: 027/71/LAP-REVIU/DINKES/2020
      tanggal: 2020-03-18
      nilai_rab: 12100000000
      butir_reviu:
        - {uraian: Kesesuaian spesifikasi teknis/KAK dengan kebutuhan, sesuai: true}
        - {uraian: Kesesuaian RAB dengan RKA dan pagu DPA, sesuai: false, temuan: RAB melebihi pagu, rekomendasi: Volume pekerjaan luar disesuaikan dengan pagu}
      kesimpulan: RAB perlu disesuaikan dengan pagu anggaran.
    - nomor: 027/72/LAP-REVIU/DINKES/2020
      tanggal: 2020-03-18
      nilai_rab: 11650000000
      dibantu_jf: true
      butir_reviu:
        - {uraian: Kesesuaian spesifikasi teknis/KAK dengan kebutuhan, sesuai: true}
        - {uraian: Kesesuaian RAB dengan RKA dan pagu DPA, sesuai: true, temuan: RAB telah disesuaikan dan tidak melebihi pagu}
      kesimpulan: Spesifikasi teknis/KAK dan RAB dapat disetujui.
persiapan-pengadaan:
  hps:
    nomor: 027/80/HPS/DINKES/2020
    tanggal: 2020-03-19
    sumber_data:
      - {uraian: harga satuan pekerjaan yang ditetapkan pemerintah daerah Tahun Anggaran 2020}
    rincian:
      - {uraian: Pekerjaan gedung, volume: "1.250,50 m²", harga_satuan: 7268000, jumlah: 9088634000}
    keuntungan_overhead: 1365911455
    ppn: 1045454545
auditor-berkas-kurang:
  checklist-berkas-auditor:
    nomor: 027/26/CEKLIS-AUD/PBJ/2020
    tanggal: 2020-04-01
    surat_permohonan: {ada: true, bentuk: asli}
    formulir: {ada: true, bentuk: asli, catatan: Alamat surel belum diisi}
    surat_tugas: {ada: false, catatan: Belum dilampirkan}
    kekurangan:
      - {uraian: alamat surel pada formulir permohonan pembuatan akun}
      - {uraian: salinan surat tugas pemeriksaan yang telah dicocokkan dengan aslinya}
penyedia-berkas-kurang:
  checklist-penyedia:
    nomor: 027/52/CEKLIS-PEN/PBJ/2020
    tanggal: 2020-04-01
    ktp: {ada: true, sesuai_asli: true}
    npwp: {ada: true, sesuai_asli: false, catatan: Alamat pada fotokopi berbeda dengan aslinya}
    tdp_nib: {ada: true, sesuai_asli: true}
    izin_usaha: {ada: true, sesuai_asli: true}
    akta: {ada: false, catatan: Akta perubahan terakhir belum dilampirkan}
analisa-tidak-tersedia:
  laporan-analisa-penyedia:
    nomor: 027/11/LAP-ANALISA/PBJ/2020
    tanggal: 2020-04-07
    metode: Analisa dilakukan dengan membandingkan data pelaku usaha terhadap syarat kualifikasi yang diturunkan dari draf spesifikasi teknis, dilengkapi kuesioner kepada pelaku usaha di wilayah Kalimantan
      Selatan.
    sumber:
    - {nama: SPSE, data: Riwayat pemenang paket sejenis tiga tahun terakhir, tanggal: 2020-04-02}
    - {nama: SIKAP, data: 'Izin usaha, pengalaman, tenaga ahli, dan kinerja penyedia', tanggal: 2020-04-02}
    - {nama: Kuesioner analisa pasar, data: Kesanggupan dan kisaran harga dari lima pelaku usaha, tanggal: 2020-04-03}
    syarat_kualifikasi:
    - {uraian: memiliki izin usaha jasa konstruksi bangunan kesehatan subkualifikasi menengah}
    - {uraian: memiliki pengalaman pekerjaan sejenis dalam empat tahun terakhir}
    - {uraian: memiliki kemampuan dasar sekurang-kurangnya sebesar nilai HPS}
    temuan:
    - {uraian: pelaku usaha dengan pengalaman gedung kesehatan bertingkat masih terbatas}
    - {uraian: harga satuan bahan bangunan naik rata-rata 6% dibandingkan tahun sebelumnya}
    pelaku_usaha:
    - {nama: CV Contoh Empat, alamat: 'Jalan Rekaan Nomor 14, Tanjung', sumber: SIKAP, memenuhi: false, keterangan: Belum memiliki pengalaman pekerjaan sejenis}
    rekomendasi:
    - {uraian: syarat pengalaman ditinjau kembali}
tender-sanggah-adendum-lain:
  jawaban-sanggah:
    nomor: 027/46/JAWAB-SANGGAH/PBJ/2020
    tanggal: 2020-05-04
    penyanggah: PT Contoh Tiga & Rekan
    alamat_penyanggah: Jalan Rekaan Nomor 13, Barabai
    nomor_sanggah: 21/CT/V/2020
    tanggal_sanggah: 2020-05-01
    pokok_sanggah:
      - {uraian: Penawaran digugurkan pada evaluasi teknis meskipun metode pelaksanaan telah disampaikan., jawaban: Metode pelaksanaan yang disampaikan tidak memuat tahapan pekerjaan struktur atap sebagaimana disyaratkan dokumen pemilihan., benar: false}
      - {uraian: Harga penawaran penyanggah lebih rendah daripada harga penawaran pemenang., jawaban: Harga dievaluasi hanya terhadap penawaran yang memenuhi persyaratan administrasi dan teknis., benar: false}
    benar: false
  jawaban-sanggah-banding:
    nomor: 027/160/JSB/DINKES/2020
    tanggal: 2020-05-20
    penyanggah: PT Contoh Tiga & Rekan
    alamat_penyanggah: Jalan Rekaan Nomor 13, Barabai
    nomor_sanggah_banding: 25/CT/V/2020
    tanggal_sanggah_banding: 2020-05-08
    nomor_jawaban_sanggah: 027/46/JAWAB-SANGGAH/PBJ/2020
    tanggal_jawaban_sanggah: 2020-05-04
    jaminan_nilai: 115000000
    pokok_sanggah:
      - {uraian: Jawaban sanggah tidak mempertimbangkan lampiran metode pelaksanaan., jawaban: Lampiran yang dimaksud telah diperiksa dan tidak memuat tahapan pekerjaan struktur atap., benar: false}
    benar: false
  ba-pembukaan-penawaran:
    nomor: 027/38/BA-PEMBUKAAN/PBJ/2020
    tanggal: 2020-04-21
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa dan melalui SPSE
    waktu: 09.00 WITA
    harga_dibuka: true
    tidak_dapat_dibuka:
      - {peserta: CV Contoh Empat, sebab: Berkas rusak dan tidak dapat didekripsi; telah dilaporkan kepada LPSE}
    catatan: Pembukaan disaksikan secara daring melalui SPSE.
  pakta-integritas:
    - {nomor: 027/13/PAKTA/PBJ/2020, tanggal: 2020-03-24, pihak: Pokja Pemilihan}
    - nomor: 027/14/PAKTA/PBJ/2020
      tanggal: 2020-03-24
      pihak: Pejabat Pembuat Komitmen
      pernyataan_lain:
        - {uraian: tidak memiliki hubungan keluarga sampai dengan derajat ketiga dengan peserta pemilihan}
    - {nomor: 027/15/PAKTA/PBJ/2020, tanggal: 2020-04-20, pihak: Peserta}
  daftar-hadir:
    - nomor: 027/32/DAFTAR-HADIR/PBJ/2020
      tanggal: 2020-04-13
      acara: Pemberian penjelasan dokumen pemilihan
      sebut_paket: true
      waktu: 09.00 sampai dengan 11.00 WITA
      tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
      hadirin:
        - {nama: Nama Ketua Pokja Contoh, jabatan: Ketua, instansi: Kelompok Kerja Pemilihan 2}
        - {nama: Nama Direktur Contoh Satu, jabatan: Direktur Utama, instansi: PT Contoh Satu}
        - {nama: Nama Kuasa Contoh Dua, instansi: CV Contoh Dua}
    - nomor: 027/39/DAFTAR-HADIR/PBJ/2020
      tanggal: 2020-04-22
      acara: Rapat koordinasi pelaksanaan pemilihan penyedia
      waktu: 13.30 WITA sampai selesai
      tempat: Ruang Rapat Sekretariat Daerah
      hadirin:
        - {nama: Nama Kasubbag LPSE Contoh, jabatan: Kepala Subbagian LPSE, instansi: Bagian Pengadaan Barang dan Jasa}
tender-sanggah-diterima:
  jawaban-sanggah:
    nomor: 027/47/JAWAB-SANGGAH/PBJ/2020
    tanggal: 2020-05-04
    penyanggah: CV Contoh Dua
    alamat_penyanggah: Jalan Rekaan Nomor 12, Amuntai
    nomor_sanggah: 30/CD/V/2020
    tanggal_sanggah: 2020-05-02
    sifat: Sangat Segera
    lampiran: 1 (satu) berkas
    pokok_sanggah:
      - {uraian: Koreksi aritmatik atas penawaran pemenang keliru pada pekerjaan pondasi., jawaban: Setelah diperiksa kembali terdapat kekeliruan koreksi aritmatik pada uraian pekerjaan pondasi., benar: true}
    benar: true
    tindak_lanjut: evaluasi ulang
  jawaban-sanggah-banding:
    nomor: 027/161/JSB/DINKES/2020
    tanggal: 2020-05-20
    penyanggah: CV Contoh Dua
    alamat_penyanggah: Jalan Rekaan Nomor 12, Amuntai
    nomor_sanggah_banding: 44/CD/V/2020
    tanggal_sanggah_banding: 2020-05-09
    nomor_jawaban_sanggah: 027/47/JAWAB-SANGGAH/PBJ/2020
    tanggal_jawaban_sanggah: 2020-05-04
    jaminan_nilai: 115000000
    pokok_sanggah:
      - {uraian: Persyaratan pengalaman sejenis diterapkan berbeda kepada para peserta., jawaban: Terdapat perbedaan penerapan persyaratan pengalaman sejenis antara dua peserta., benar: true}
    benar: true
    tindak_lanjut: evaluasi ulang
tender-tanpa-perubahan-pa:
  jawaban-sanggah:
    nomor: 027/52/JAWAB-SANGGAH/PBJ/2020
    tanggal: 2020-05-11
    penyanggah: CV Contoh Empat
    alamat_penyanggah: Jalan Rekaan Nomor 14, Tanjung
    nomor_sanggah: 41/CE/V/2020
    tanggal_sanggah: 2020-05-07
    pokok_sanggah:
      - {uraian: Hasil evaluasi kualifikasi dianggap tidak sesuai dengan pengalaman perusahaan., jawaban: Pengalaman yang disampaikan melampaui batas empat tahun terakhir., benar: false}
    benar: false
  jawaban-sanggah-banding:
    nomor: 027/170/JSB/DINKES/2020
    tanggal: 2020-05-25
    penyanggah: CV Contoh Empat
    alamat_penyanggah: Jalan Rekaan Nomor 14, Tanjung
    nomor_sanggah_banding: 45/CE/V/2020
    tanggal_sanggah_banding: 2020-05-15
    nomor_jawaban_sanggah: 027/52/JAWAB-SANGGAH/PBJ/2020
    tanggal_jawaban_sanggah: 2020-05-11
    pokok_sanggah:
      - {uraian: Jawaban atas surat sebelumnya dianggap tidak lengkap., jawaban: Jawaban telah memuat seluruh pokok yang disampaikan., benar: false}
    benar: false
  ba-pembukaan-penawaran:
    nomor: 027/38/BA-PEMBUKAAN/PBJ/2020
    tanggal: 2020-04-21
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa dan melalui SPSE
    waktu: 09.00 WITA
    tahap: penawaran administrasi dan teknis (tahap pertama)
    harga_dibuka: false
  ba-tender-gagal:
    nomor: 027/55/BA-GAGAL/PBJ/2020
    tanggal: 2020-05-27
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    sebab:
      - {uraian: seluruh peserta mengundurkan diri pada klarifikasi dan negosiasi}
      - {uraian: tidak ada pemenang cadangan yang bersedia melanjutkan}
    tindak_lanjut:
      - {uraian: melaporkan kegagalan kepada Pejabat Pembuat Komitmen}
      - {uraian: melaksanakan seleksi ulang setelah dokumen persiapan pengadaan ditinjau kembali}
tender-perpanjangan:
  ba-pembukaan-penawaran:
    nomor: 027/38/BA-PEMBUKAAN/PBJ/2020
    tanggal: 2020-04-24
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa dan melalui SPSE
    waktu: 09.00 WITA
    harga_dibuka: true
tender-perpanjangan-ditunggu:
  ba-pembukaan-penawaran:
    nomor: 027/37/BA-PEMBUKAAN/PBJ/2020
    tanggal: 2020-04-21
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa dan melalui SPSE
    waktu: 09.00 WITA
tender-gagal:
  ba-pembukaan-penawaran:
    nomor: 027/38/BA-PEMBUKAAN/PBJ/2020
    tanggal: 2020-04-24
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa dan melalui SPSE
    waktu: 09.00 WITA
  ba-tender-gagal:
    nomor: 027/39/BA-GAGAL/PBJ/2020
    tanggal: 2020-04-24
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    sebab_lain:
      - {uraian: satu penawaran tidak disertai surat penawaran yang sah}
    tindak_lanjut:
      - {uraian: meninjau kembali persyaratan kualifikasi dan Harga Perkiraan Sendiri bersama Pejabat Pembuat Komitmen}
      - {uraian: melaksanakan tender ulang}
kontrak-dibayar: # termin, uang muka, denda, dan pencairan jaminan; nilai, potongan, dan sisanya dihitung
  kontrak:
    nomor: 027/150/KTR/DINKES/2020
    tanggal: 2020-05-11
    nilai: 11000000000
    lingkup: pembangunan gedung rawat inap dua lantai beserta utilitas dan pekerjaan luar
    mulai: 2020-05-15
    selesai: 2020-11-10
    masa_hari: 180
    denda: 1‰ (satu permil) dari nilai kontrak
    denda_dari: nilai seluruh kontrak
    jenis: harga satuan
    pph_persen: 3
    uang_muka_persen: 20
    akta: Akta Nomor 7 tanggal 3 Maret 2008, Notaris Contoh
    rekening: {bank: Bank Contoh, nomor: "0000000001", atas_nama: PT Contoh}
    barang:
      - {uraian: Pekerjaan struktur, kuantitas: "1.250,5", satuan: m2, harga_satuan: 5000000}
      - {uraian: Pekerjaan arsitektur, kuantitas: 1, satuan: paket, harga_satuan: 4747500000}
    termin:
      - {tahapan: Struktur selesai, persen: "62,5"}
      - {tahapan: Seluruh pekerjaan selesai, persen: "37,5"}
    termin_terakhir: prestasi pekerjaan
    jaminan:
      - {jenis: pelaksanaan, penerbit: PT Penjaminan Contoh, nomor: JP-1, nilai: 550000000, mulai: 2020-05-11, selesai: 2020-12-10}
      - {jenis: uang muka, penerbit: PT Penjaminan Contoh, nomor: JUM-1, nilai: 2200000000, mulai: 2020-05-18, selesai: 2020-12-10}
    sskk: {khusus: Pekerjaan yang menimbulkan kebisingan tidak dilakukan pada malam hari}
  surat-jaminan:
    - {nomor: 027/151/JAMINAN/2020, tanggal: 2020-05-08, jawaban_penerbit: benar}
    - {nomor: 027/390/JAMINAN/2020, tanggal: 2020-12-01, jaminan_ke: 1, sebab_pencairan: pekerjaan tidak diselesaikan, rekening_kas: "0000000009"}
  ba-uang-muka:
    nomor: 027/160/UM/2020
    tanggal: 2020-05-25
    permohonan: 12/PTC/V/2020 tanggal 20 Mei 2020
    rencana: [{uraian: Besi beton, jumlah: 2200000000}]
  ba-pemeriksaan-termin:
    nomor: 027/250/TERMIN/2020
    tanggal: 2020-08-28
    tempat: lokasi pekerjaan
    permohonan: 30/PTC/VIII/2020 tanggal 24 Agustus 2020
    pengawas: {nama: Nama Pengawas Contoh, jabatan: Konsultan Pengawas}
    pekerjaan: [{kini: 100}, {kini: 15}]
    rencana: 75
    catatan_mutu: kuat tekan beton sesuai dengan spesifikasi
  perhitungan-denda: {nomor: 027/399/DENDA/2020, tanggal: 2020-11-30, diserahkan: 2020-11-20}
  ba-pembayaran:
    - {nomor: 027/252/BAP/2020, tanggal: 2020-09-01, tagihan: 31/PTC/VIII/2020 tanggal 31 Agustus 2020}
    - {nomor: 027/400/BAP/2020, tanggal: 2020-12-01, tagihan: 44/PTC/XI/2020 tanggal 30 November 2020, kemajuan: 100, lampiran: [{dokumen: Kontrak, ada: ya}]}
  penyerahan-ke-pa: {nomor: 027/402/SERAH/2020, tanggal: 2020-12-02, tempat: Kantor Dinas Kesehatan}
kontrak-spk:
  spk: {nomor: 027/88/SPK/2020, tanggal: 2020-05-11, undangan: 027/80/UND/2020 tanggal 1 Mei 2020, bahpl: 027/84/BAHPL/2020 tanggal 6 Mei 2020}
risiko:
  catatan-eskalasi: {nomor: 027/CAT-ESKALASI/PBJ, tanggal: 2020-09-28}
