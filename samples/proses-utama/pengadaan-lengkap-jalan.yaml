# Tender pekerjaan jalan dari baris 1 sampai serah terima akhir, beserta data semua naskahnya. Pemeriksaan bersama mengubah volume,
# kemajuan tertinggal dan diperingatkan, banjir menghentikan pekerjaan sepuluh hari. Nilai, waktu, dan masa pemeliharaan mengikuti
# data kontrak dan adendumnya.
kasus: pengadaan-lengkap-jalan
sop: proses-utama
regulasi: perbup-balangan-21-2020
tanggal: 2020-03-24

paket:
  kode_rup: "25100031"
  kode_tender: "7100031"
  nama: Peningkatan Jalan Simpang Contoh–Desa Contoh
  jenis: konstruksi
  pagu: 2900000000
  hps: 2871000000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
  metode_pemilihan: Tender, pascakualifikasi, harga terendah
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.03.1.03.01.18.05.5.2.3
  lokasi: ruas Simpang Contoh–Desa Contoh, Kecamatan Paringin
  kelompok_kerja: Kelompok Kerja Pemilihan 1

pejabat:
  pa:
    nama: Nama PA Contoh
    nip: "000000000000000101"
    pangkat: Pembina Utama Muda (IV/c)
    jabatan: Kepala Dinas Pekerjaan Umum dan Penataan Ruang selaku Pengguna Anggaran
    alamat: Jalan Contoh Nomor 4, Paringin
  ppk:
    nama: Nama PPK Contoh
    nip: "000000000000000102"
    pangkat: Penata Tingkat I (III/d)
    jabatan: Pejabat Pembuat Komitmen Dinas Pekerjaan Umum dan Penataan Ruang
    sk: Keputusan Pengguna Anggaran Nomor 800/11/DPUPR/2020 tanggal 13 Januari 2020
    alamat: Jalan Contoh Nomor 4, Paringin
  pjphp_pphp:
    nama: Nama PjPHP Contoh
    nip: "000000000000000103"
    pangkat: Penata Muda Tingkat I (III/b)
    jabatan: Ketua Panitia Pemeriksa Hasil Pekerjaan
    sk: Keputusan Pengguna Anggaran Nomor 800/12/DPUPR/2020 tanggal 13 Januari 2020
  kepala_ukpbj:
    nama: Nama Kepala Bagian Contoh
    nip: "000000000000000001"
    pangkat: Pembina (IV/a)
    jabatan: Kepala Bagian Pengadaan Barang dan Jasa
  pokja:
    - {nama: Nama Ketua Pokja Satu, nip: "000000000000000121", pangkat: Penata (III/c), jabatan: Ketua, sertifikat: CONTOH-0000121}
    - {nama: Nama Anggota Pokja Satu, nip: "000000000000000122", pangkat: Penata Muda (III/a), jabatan: Anggota, sertifikat: CONTOH-0000122}
    - {nama: Nama Anggota Pokja Dua, nip: "000000000000000123", pangkat: Penata Muda (III/a), jabatan: Anggota, sertifikat: CONTOH-0000123}

penyedia:
  - nama: CV Contoh Tiga Puluh
    npwp: "00.303.404.5-735.000"
    nib: "0000000000303"
    alamat: Jalan Contoh Nomor 50, Paringin
    email: cv.tiga.puluh@contoh.example
    wakil: {nama: Nama Wakil Tiga Puluh, jabatan: Direktur}
    penawaran: {nomor: 12/CTP/IV/2020, tanggal: 2020-04-14, harga: 2768700000, peringkat: 1}
    pkp: true
  - nama: CV Contoh Tiga Satu
    npwp: "00.313.404.5-735.000"
    nib: "0000000000313"
    alamat: Jalan Contoh Nomor 51, Amuntai
    wakil: {nama: Nama Wakil Tiga Satu, jabatan: Direktur}
    penawaran: {nomor: 41/CTS/IV/2020, tanggal: 2020-04-14, harga: 2815400000, peringkat: 2}
  - nama: CV Contoh Tiga Dua
    npwp: "00.323.404.5-735.000"
    nib: "0000000000323"
    alamat: Jalan Contoh Nomor 52, Tanjung
    wakil: {nama: Nama Wakil Tiga Dua, jabatan: Direktur}
    penawaran: {nomor: 7/CTD/IV/2020, tanggal: 2020-04-13, harga: 2741000000, gugur: Rencana keselamatan konstruksi tidak disampaikan, tahap_gugur: teknis}

fakta:
  perlu_asistensi: tidak
  spek_rab_disetujui: ya
  perlu_pendampingan: tidak
  dokumen_lengkap: ya
  metode_kualifikasi: pascakualifikasi
  perubahan_dokumen: [lainnya]
  jumlah_penawaran: 3
  ada_sanggah: tidak
  hasil_disetujui: ya
  anggaran_tersedia: ya
  hasil_sesuai: ya
  administrasi_sesuai: ya

isian:
  # Perencanaan dan persiapan pengadaan
  laporan-reviu-spek-rab:
    nomor: 620/11/PPK-DPUPR/III/2020
    tanggal: 2020-03-19
    nilai_rab: 2880000000
    butir_reviu:
      - {uraian: Kesesuaian spesifikasi teknis dengan keadaan ruas jalan, sesuai: ya}
      - {uraian: Perhitungan volume dari gambar rencana, sesuai: tidak, temuan: Volume saluran di sisi kiri belum dihitung, rekomendasi: Volume galian disesuaikan dengan gambar potongan}
      - {uraian: Kesesuaian RAB dengan RKA dan pagu DPA, sesuai: ya}
    kesimpulan: Spesifikasi teknis dan RAB sesuai dengan kebutuhan dan pagu anggaran setelah rekomendasi di atas dilaksanakan.
  persetujuan-spek-rab: {nomor: 620/12/DPUPR/III/2020, tanggal: 2020-03-20}
  hps:
    nomor: 620/14/PPK-DPUPR/III/2020
    tanggal: 2020-03-23
    sumber_data:
      - {uraian: standar harga satuan bahan dan upah Kabupaten Balangan Tahun 2020}
      - {uraian: daftar harga aspal dan agregat dari dua pemasok bulan Maret 2020}
    rincian:
      - {uraian: Mobilisasi, volume: 1 ls, harga_satuan: 62100000, jumlah: 62100000}
      - {uraian: Galian untuk selokan drainase, volume: 1.200 m³, harga_satuan: 62500, jumlah: 75000000}
      - {uraian: Lapis fondasi agregat kelas A, volume: 1.500 m³, harga_satuan: 675000, jumlah: 1012500000}
      - {uraian: Lapis perekat aspal cair, volume: 6.000 liter, harga_satuan: 16500, jumlah: 99000000}
      - {uraian: Laston lapis aus (AC-WC), volume: 900 ton, harga_satuan: 1450000, jumlah: 1305000000}
      - {uraian: Marka jalan termoplastik, volume: 300 m², harga_satuan: 188000, jumlah: 56400000}
    ppn: 261000000
    batas_akhir: 2020-04-15
  dok-persiapan-pengadaan:
    - nomor: 620/16/PPK-DPUPR/III/2020
      tanggal: 2020-03-23
      isi_bundel: &bundel
        - {dokumen: Spesifikasi teknis dan gambar, nomor: 620/13/PPK-DPUPR/III/2020, tanggal: 2020-03-23}
        - {dokumen: Harga Perkiraan Sendiri, nomor: 620/14/PPK-DPUPR/III/2020, tanggal: 2020-03-23}
        - {dokumen: Rancangan kontrak, nomor: 620/15/PPK-DPUPR/III/2020, tanggal: 2020-03-23}
    - {nomor: 620/17/PPK-DPUPR/III/2020, tanggal: 2020-03-24, isi_bundel: *bundel}
  permohonan-pemilihan:
    nomor: 620/18/PPK-DPUPR/III/2020
    tanggal: 2020-03-26
    rka_dpa: DPA Dinas Pekerjaan Umum dan Penataan Ruang Nomor 900/15/DPA/2020 tanggal 2 Januari 2020
    waktu_penggunaan: jalan digunakan mulai bulan Oktober 2020

  # Persiapan pemilihan dan tender
  sk-pokja:
    nomor: 25 Tahun 2020
    tanggal: 2020-03-27
    beban_biaya: APBD Kabupaten Balangan Tahun Anggaran 2020
    tugas:
      - {uraian: melaksanakan reviu dokumen persiapan pengadaan}
      - {uraian: menyusun jadwal dan dokumen pemilihan}
      - {uraian: melaksanakan tender sampai dengan pelaporan hasilnya}
  ba-reviu-dpp:
    nomor: 027/31/BA-REVIU/PBJ/III/2020
    tanggal: 2020-03-30
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    butir_reviu:
      - {uraian: Spesifikasi teknis dan gambar, sesuai: ya}
      - {uraian: Harga perkiraan sendiri, sesuai: ya}
      - {uraian: Rancangan kontrak, sesuai: ya}
  penetapan-metode:
    nomor: 027/32/BA-METODE/PBJ/III/2020
    tanggal: 2020-03-31
    tempat: Ruang Pokja Pemilihan
    pertimbangan:
      - {uraian: pekerjaan tidak kompleks sehingga kualifikasi dapat dinilai bersamaan dengan evaluasi penawaran}
      - {uraian: volume dan mutu pekerjaan diuraikan secara jelas sehingga penawaran dapat dibandingkan menurut harganya}
    metode_evaluasi: Harga terendah
    metode_penyampaian: Satu file
  jadwal-pemilihan:
    nomor: 027/33/JADWAL/PBJ/III/2020
    tanggal: 2020-03-31
    zona_waktu: WITA
    tahapan:
      - {tahap: "Pengumuman tender, pendaftaran, dan unduh dokumen pemilihan", mulai: 2020-04-02, selesai: 2020-04-13, jenis_hari: kerja}
      - {tahap: Pemberian penjelasan, mulai: 2020-04-07, jam_mulai: "10.00", selesai: 2020-04-07, jam_selesai: "11.30", jenis_hari: kerja, keterangan: Melalui SPSE}
      - {tahap: Pemasukan penawaran, mulai: 2020-04-08, selesai: 2020-04-15, jam_selesai: "10.00", jenis_hari: kalender}
      - {tahap: "Pembukaan dan evaluasi penawaran, termasuk kualifikasi", mulai: 2020-04-15, selesai: 2020-04-24, jenis_hari: kerja}
      - {tahap: Penetapan pemenang, mulai: 2020-04-27, selesai: 2020-04-27, jenis_hari: kerja}
      - {tahap: Pengumuman pemenang, mulai: 2020-04-28, selesai: 2020-04-28, jenis_hari: kerja}
      - {tahap: Masa sanggah, mulai: 2020-04-29, selesai: 2020-05-06, jenis_hari: kerja}
  dok-pemilihan: {nomor: 027/34/DOKPIL/PBJ/IV/2020, tanggal: 2020-04-01}
  pengumuman-tender:
    nomor: 027/35/PENG-TENDER/PBJ/IV/2020
    tanggal: 2020-04-02
    uraian_singkat: Peningkatan jalan sepanjang 2,4 km dengan lapis aspal beton, beserta drainase dan markanya.
    syarat_peserta:
      - {uraian: memiliki sertifikat badan usaha subklasifikasi pekerjaan jalan dengan kualifikasi usaha kecil}
      - {uraian: memiliki atau menyewa alat penghampar dan pemadat aspal}
      - {uraian: tidak masuk dalam daftar hitam}
    jadwal:
      - {tahapan: Pendaftaran dan pengunduhan dokumen pemilihan, mulai: 2020-04-02, selesai: 2020-04-13}
      - {tahapan: Pemberian penjelasan, mulai: 2020-04-07, selesai: 2020-04-07, waktu: 10.00-11.30}
      - {tahapan: Pemasukan penawaran, mulai: 2020-04-08, selesai: 2020-04-15, waktu: sampai 10.00}
      - {tahapan: Pembukaan dan evaluasi penawaran, mulai: 2020-04-15, selesai: 2020-04-24}
  bapp:
    nomor: 027/36/BAPP/PBJ/IV/2020
    tanggal: 2020-04-07
    tempat: aplikasi SPSE
    waktu: 10.00 s.d. 11.30 WITA
    pokok_penjelasan:
      - {uraian: "spesifikasi campuran aspal, gambar, dan rencana keselamatan konstruksi"}
      - {uraian: tata cara penyampaian penawaran}
    tanya_jawab:
      - {peserta: CV Contoh Tiga Satu, pertanyaan: "Apakah alat penghampar boleh disewa?", jawaban: "Boleh, dengan surat perjanjian sewa; dokumen pemilihan diperjelas dengan adendum."}
  usulan-perubahan:
    nomor: 027/37/USUL-PERUBAHAN/PBJ/IV/2020
    tanggal: 2020-04-07
    perubahan:
      - bagian: Lembar data pemilihan, peralatan utama
        semula: memiliki alat penghampar aspal
        menjadi: memiliki atau menyewa alat penghampar aspal
        alasan: Membuka kesempatan bagi usaha kecil
  adendum:
    nomor: 027/38/BA-ADENDUM/PBJ/IV/2020
    tanggal: 2020-04-08
    tempat: Ruang Pokja Pemilihan
    nomor_adendum: "1"
    perubahan:
      - {bagian: "Lembar data pemilihan, peralatan utama", semula: memiliki alat penghampar aspal, menjadi: memiliki atau menyewa alat penghampar aspal}
  ba-pembukaan-penawaran:
    nomor: 027/40/BA-PEMBUKAAN/PBJ/IV/2020
    tanggal: 2020-04-15
    tempat: Ruang Pokja Pemilihan dan melalui SPSE
    waktu: 10.30 WITA
    harga_dibuka: ya
  ba-evaluasi:
    nomor: 027/43/BA-EVALUASI/PBJ/IV/2020
    tanggal: 2020-04-24
    tempat: Ruang Pokja Pemilihan
    tanggal_pembukaan: 2020-04-15
    kertas_kerja: kertas kerja evaluasi penawaran yang tersimpan pada SPSE
  ba-klarifikasi-negosiasi:
    nomor: 027/44/BA-KLARIFIKASI/PBJ/IV/2020
    tanggal: 2020-04-24
    tempat: Ruang Pokja Pemilihan
    klarifikasi:
      - {hal: Sewa alat penghampar aspal, penjelasan: Perjanjian sewa berlaku selama masa pelaksanaan, kesimpulan: Memenuhi syarat}
    alasan_tanpa_negosiasi: pemenang ditentukan menurut harga terendah di antara dua penawaran yang memenuhi syarat
  bahp:
    nomor: 027/45/BAHP/PBJ/IV/2020
    tanggal: 2020-04-27
    tempat: Ruang Pokja Pemilihan
    ringkasan:
      - {tahapan: Pengumuman tender, tanggal: 2020-04-02, hasil: Diumumkan melalui SPSE}
      - {tahapan: Pemberian penjelasan, tanggal: 2020-04-07, hasil: Ditindaklanjuti dengan adendum}
      - {tahapan: Pembukaan penawaran, tanggal: 2020-04-15, hasil: Tiga penawaran dapat dibuka}
      - {tahapan: Evaluasi penawaran, tanggal: 2020-04-24, hasil: Dua penawaran memenuhi syarat dan satu penawaran gugur}
    hal_khusus: []
  ba-penetapan-pemenang:
    nomor: 027/46/BA-PENETAPAN/PBJ/IV/2020
    tanggal: 2020-04-27
    tempat: Ruang Pokja Pemilihan
  pengumuman-pemenang:
    nomor: 027/47/PENG/PBJ/IV/2020
    tanggal: 2020-04-28
    sanggah_mulai: 2020-04-29
    sanggah_akhir: 2020-05-06

  # Pelaksanaan kontrak
  laporan-hasil-pemilihan:
    nomor: 027/60/LHP/PBJ/V/2020
    tanggal: 2020-05-15
    kronologi:
      - {tahapan: Pengumuman tender, tanggal: 2020-04-02}
      - {tahapan: Pembukaan penawaran, tanggal: 2020-04-15}
      - {tahapan: Penetapan pemenang, tanggal: 2020-04-27}
    sanggah: []
  tembusan-hasil: {nomor: 027/61/HASIL/PBJ/V/2020, tanggal: 2020-05-18}
  keputusan-reviu-hasil:
    nomor: 620/41/PPK-DPUPR/V/2020
    tanggal: 2020-05-19
    butir_reviu:
      - {uraian: Kesesuaian proses pemilihan dengan dokumen pemilihan, sesuai: ya}
      - {uraian: Kewajaran harga penetapan terhadap HPS, sesuai: ya}
  sppbj:
    nomor: 620/43/PPK-DPUPR/V/2020
    tanggal: 2020-05-20
    jaminan_nilai: 138435000
    jaminan_hari: 134
    batas_tanda_tangan: 2020-06-10

  kontrak:
    nomor: 620/50/KONTRAK/PPK-DPUPR/VI/2020
    tanggal: 2020-06-08
    nilai: 2768700000
    lingkup: peningkatan jalan sepanjang 2,4 km dengan lapis aspal beton, beserta drainase dan markanya
    mulai: 2020-06-10
    selesai: 2020-10-07
    masa_hari: 120
    denda: 1‰ (satu permil) dari nilai kontrak
    barang:
      - {uraian: Mobilisasi, kuantitas: 1, satuan: ls, harga_satuan: 66000000}
      - {uraian: Galian untuk selokan drainase, kuantitas: 1200, satuan: m³, harga_satuan: 66000}
      - {uraian: Lapis fondasi agregat kelas A, kuantitas: 1500, satuan: m³, harga_satuan: 715000}
      - {uraian: Lapis perekat aspal cair, kuantitas: 6000, satuan: liter, harga_satuan: 17600}
      - {uraian: Laston lapis aus (AC-WC), kuantitas: 900, satuan: ton, harga_satuan: 1540000}
      - {uraian: Marka jalan termoplastik, kuantitas: 300, satuan: m², harga_satuan: 198000}
    termin:
      - {tahapan: Kemajuan pekerjaan sekurang-kurangnya 50%, persen: 50}
      - {tahapan: Pekerjaan selesai dan diserahterimakan, persen: 50}
    pph_persen: 2
    rekening: {bank: Bank Contoh Cabang Paringin, nomor: "0000000303"}
    jaminan:
      - {jenis: pelaksanaan, penerbit: PT Penjaminan Contoh, nomor: JP-0000303, nilai: 138435000, mulai: 2020-06-08, selesai: 2020-10-21}
    termin_terakhir: prestasi pekerjaan
    denda_dari: nilai seluruh kontrak

  spmk: {nomor: 620/51/PPK-DPUPR/VI/2020, tanggal: 2020-06-10}

  ba-persiapan-pelaksanaan:
    nomor: 620/53/PPK-DPUPR/VI/2020
    tanggal: 2020-06-12
    tempat: Ruang Rapat Dinas Pekerjaan Umum dan Penataan Ruang
    pengawas: {nama: Nama Pengawas Contoh, jabatan: Pengawas Lapangan}
    narahubung:
      - {pihak: Pejabat Penandatangan Kontrak, nama: Nama Staf Contoh, telepon: 0000-000-001}
      - {pihak: CV Contoh Tiga Puluh, nama: Nama Pelaksana Contoh, telepon: 0000-000-002}
    pembahasan:
      - {pokok: Keselamatan konstruksi, kesepakatan: Rencana keselamatan konstruksi diterapkan sejak mobilisasi; petugas keselamatan selalu berada di lapangan}
      - {pokok: Izin memulai pekerjaan, kesepakatan: Diajukan paling lambat satu hari sebelum setiap pekerjaan dimulai}
      - {pokok: Lalu lintas, kesepakatan: Satu lajur tetap dibuka; rambu dan petugas disediakan Penyedia}
      - {pokok: Metode dan jadwal kerja, kesepakatan: Penghamparan aspal dimulai setelah uji kepadatan lapis fondasi diterima}
    program_mutu:
      - {isi: Informasi pekerjaan, ada: ya}
      - {isi: Organisasi kerja, ada: ya}
      - {isi: Jadwal pelaksanaan, ada: ya}
      - {isi: Prosedur pelaksanaan pekerjaan, ada: ya}
      - {isi: Prosedur instruksi kerja, ada: ya}
      - {isi: Pelaksana kerja, ada: ya, catatan: Sertifikat pelaksana lapangan terlampir}
  ba-pemeriksaan-bersama:
    nomor: 620/55/PPK-DPUPR/VI/2020
    tanggal: 2020-06-15
    pengawas: {nama: Nama Pengawas Contoh, jabatan: Pengawas Lapangan}
    keadaan_lokasi: bebas dari bangunan dan tanaman; saluran lama di sisi kiri tertimbun
    pengukuran: [{lapangan: 1}, {lapangan: 1350}, {lapangan: 1480}, {lapangan: 6000}, {lapangan: 920}, {lapangan: 300}]
  adendum-kontrak: # yang pertama menurut pemeriksaan bersama, yang kedua menurut keadaan kahar
    - nomor: 620/58/ADENDUM/PPK-DPUPR/VI/2020
      tanggal: 2020-06-25
      sebab: kondisi lapangan
      justifikasi: >-
        saluran lama yang tertimbun harus digali kembali, dan lebar perkerasan di dua tikungan disesuaikan, dengan volume menurut
        Berita Acara Penyerahan Lokasi dan Pemeriksaan Bersama Nomor 620/55/PPK-DPUPR/VI/2020 tanggal 15 Juni 2020
    - nomor: 620/91/ADENDUM/PPK-DPUPR/IX/2020
      tanggal: 2020-09-02
      sebab: keadaan kahar
      justifikasi: banjir menutup jalan menuju lokasi sehingga pekerjaan terhenti
  ba-pemeriksaan-termin:
    - nomor: 620/74/PPK-DPUPR/VII/2020
      tanggal: 2020-07-27
      tempat: lokasi pekerjaan
      permohonan: 31/CTP/VII/2020 tanggal 24 Juli 2020
      pengawas: {nama: Nama Pengawas Contoh, jabatan: Pengawas Lapangan}
      pekerjaan: [{kini: 100}, {kini: 80}, {kini: 60}, {kini: 0}, {kini: 0}, {kini: 0}]
      rencana: 42,5
      catatan_mutu: kepadatan lapis fondasi memenuhi syarat
    - nomor: 620/92/PPK-DPUPR/IX/2020
      tanggal: 2020-09-11
      tempat: lokasi pekerjaan
      permohonan: 50/CTP/IX/2020 tanggal 9 September 2020
      pengawas: {nama: Nama Pengawas Contoh, jabatan: Pengawas Lapangan}
      pekerjaan: [{kini: 100}, {kini: 100}, {kini: 100}, {kini: 60}, {kini: 25}, {kini: 0}]
      rencana: 60
      catatan_mutu: ketebalan dan kepadatan aspal memenuhi syarat
    - nomor: 620/111/PPK-DPUPR/X/2020
      tanggal: 2020-10-14
      tempat: lokasi pekerjaan
      permohonan: 60/CTP/X/2020 tanggal 12 Oktober 2020
      pengawas: {nama: Nama Pengawas Contoh, jabatan: Pengawas Lapangan}
      pekerjaan: [{kini: 100}, {kini: 100}, {kini: 100}, {kini: 100}, {kini: 100}, {kini: 100}]
      rencana: 96
      catatan_mutu: semua pekerjaan memenuhi spesifikasi
  surat-peringatan:
    nomor: 620/76/PPK-DPUPR/VII/2020
    tanggal: 2020-07-29
    tempat: Ruang Rapat Dinas Pekerjaan Umum dan Penataan Ruang
    penyebab: alat pemadat rusak selama dua minggu dan belum diganti
    upaya: mendatangkan alat pemadat kedua dan menambah satu regu kerja malam
    sasaran: 48
    batas: 2020-08-12
  ba-keadaan-kahar:
    nomor: 620/89/PPK-DPUPR/VIII/2020
    tanggal: 2020-08-31
    pemberitahuan: 44/CTP/VIII/2020 tanggal 19 Agustus 2020
    kejadian: Banjir setinggi satu meter memutus jalan menuju lokasi pekerjaan
    mulai: 2020-08-18
    berakhir: 2020-08-28
    bukti: Surat Keterangan Nomor 360/12/CONTOH/VIII/2020 dari badan penanggulangan bencana daerah
    akibat: dihentikan sementara

  ba-pemeriksaan-hasil:
    nomor: 620/112/PPK-DPUPR/X/2020
    tanggal: 2020-10-14
    tempat: lokasi pekerjaan
    permohonan_nomor: 61/CTP/X/2020
    permohonan_tanggal: 2020-10-12
    hasil_periksa:
      - {uraian: Mobilisasi, volume_kontrak: 1 ls, volume_diterima: 1 ls, mutu: Sesuai spesifikasi, sesuai: ya}
      - {uraian: Galian untuk selokan drainase, volume_kontrak: 1.350 m³, volume_diterima: 1.350 m³, mutu: Sesuai gambar, sesuai: ya}
      - {uraian: Lapis fondasi agregat kelas A, volume_kontrak: 1.480 m³, volume_diterima: 1.480 m³, mutu: Kepadatan memenuhi syarat, sesuai: ya}
      - {uraian: Lapis perekat aspal cair, volume_kontrak: 6.000 liter, volume_diterima: 6.000 liter, mutu: Sesuai spesifikasi, sesuai: ya}
      - {uraian: Laston lapis aus (AC-WC), volume_kontrak: 920 ton, volume_diterima: 920 ton, mutu: Tebal dan kepadatan memenuhi syarat, sesuai: ya}
      - {uraian: Marka jalan termoplastik, volume_kontrak: 300 m², volume_diterima: 300 m², mutu: Sesuai spesifikasi, sesuai: ya}
  bast-pertama:
    nomor: 620/114/PPK-DPUPR/X/2020
    tanggal: 2020-10-16
    tempat: lokasi pekerjaan
    cacat_kecil:
      - {uraian: Merapikan bahu jalan di kilometer 1+200, batas: 2020-10-30}
      - {uraian: Mengganti dua patok pengarah yang retak, batas: 2020-10-30}
    cara_retensi: retensi 5% ditahan
  ba-pembayaran: # yang ketiga membayar retensi setelah masa pemeliharaan
    - {nomor: 620/93/PPK-DPUPR/IX/2020, tanggal: 2020-09-14, tagihan: 52/CTP/IX/2020 tanggal 11 September 2020}
    - {nomor: 620/118/PPK-DPUPR/X/2020, tanggal: 2020-10-23, tagihan: 64/CTP/X/2020 tanggal 20 Oktober 2020}
    - {nomor: 620/33/PPK-DPUPR/IV/2021, tanggal: 2021-04-20, tagihan: 18/CTP/IV/2021 tanggal 16 April 2021,
       sumber_dana_beban: APBD Kabupaten Balangan Tahun Anggaran 2021}
  penyerahan-ke-pa: {nomor: 620/116/PPK-DPUPR/X/2020, tanggal: 2020-10-19}

  sp-pemeriksaan-administratif: {nomor: 800/71/SP/DPUPR/X/2020, tanggal: 2020-10-20}
  hasil-periksa-administratif:
    nomor: 800/73/LK/DPUPR/X/2020
    tanggal: 2020-10-21
    dokumen_diperiksa:
      - {tahap: Pemilihan penyedia, dokumen: Laporan hasil pemilihan, ada: ya, sesuai: ya}
      - {tahap: Pelaksanaan kontrak, dokumen: "Kontrak, adendum, dan jaminan", ada: ya, sesuai: ya}
      - {tahap: Serah terima, dokumen: Berita acara pemeriksaan dan serah terima pertama, ada: ya, sesuai: ya}
  ba-periksa-administratif:
    nomor: 800/74/BA/DPUPR/X/2020
    tanggal: 2020-10-22
    tempat: Kantor Dinas Pekerjaan Umum dan Penataan Ruang
    hasil_tahap:
      - {uraian: Pemilihan penyedia sampai serah terima, hasil: Dokumen lengkap dan sesuai}

  bast-akhir:
    nomor: 620/31/PPK-DPUPR/IV/2021
    tanggal: 2021-04-15
    tempat: lokasi pekerjaan
    permohonan: 17/CTP/IV/2021 tanggal 14 April 2021
    perbaikan: [{selesai: ya}, {selesai: ya}]
  belanja: {jenis: pekerjaan konstruksi}
