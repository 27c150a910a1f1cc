# Yang lazim ditulis dalam naskah, di kantor mana pun: dipakai bila kasus tidak mengetiknya, lalu dibaca ulang.
# `semua` untuk setiap paket, yang lain menurut `paket.jenis` atau, didahulukan, `paket.metode`.
# Kantor menulis yang berbeda dalam `lazim` pada profil.yaml.
# Di sini tidak ada nama orang, tempat, atau nomor, dan tidak ada hasil reviu atau pemeriksaan: itu dinilai pejabat setiap kali.

semua:
  penyedia: {pembuktian: {dokumen: "Akta pendirian, izin usaha, dan kontrak pengalaman sejenis"}}
  surat-tugas-jf:
    tugas:
      - {uraian: membantu identifikasi kebutuhan barang/jasa menurut kodefikasi dan kategorisasi}
      - {uraian: "membantu penyusunan spesifikasi teknis, RAB, pemaketan, dan rencana jadwal pengadaan"}
  surat-tugas-pendampingan:
    tugas:
      - {uraian: memeriksa kelengkapan sumber data dan perhitungan HPS}
      - {uraian: memberikan saran atas rancangan kontrak beserta cara pembayarannya}
  laporan-reviu-spek-rab:
    butir_reviu:
      - {uraian: Kesesuaian spesifikasi teknis dengan kebutuhan}
      - {uraian: Kelengkapan uraian spesifikasi tanpa menyebut merek}
      - {uraian: Kesesuaian RAB dengan RKA dan pagu DPA}
  dok-persiapan-pengadaan:
    isi_bundel: [{dokumen: Spesifikasi teknis}, {dokumen: Harga Perkiraan Sendiri}, {dokumen: Rancangan kontrak}]
  sk-pokja:
    tugas:
      - {uraian: melaksanakan reviu dokumen persiapan pengadaan}
      - {uraian: menyusun jadwal dan dokumen pemilihan}
      - {uraian: melaksanakan tender sampai dengan pelaporan hasilnya}
  ba-reviu-dpp:
    butir_reviu: [{uraian: Spesifikasi teknis}, {uraian: Harga perkiraan sendiri}, {uraian: Rancangan kontrak}]
  penetapan-metode:
    pertimbangan:
      - {uraian: pekerjaan tidak kompleks sehingga kualifikasi dapat dinilai bersamaan dengan evaluasi penawaran}
      - {uraian: pekerjaan dapat diuraikan secara jelas sehingga penawaran dapat dibandingkan menurut harganya}
    metode_penyampaian: Satu file
  bapp:
    pokok_penjelasan:
      - {uraian: spesifikasi dan lingkup pekerjaan}
      - {uraian: tata cara penyampaian penawaran}
  ba-penjelasan-kualifikasi:
    tempat: aplikasi SPSE
    pokok_penjelasan:
      - {uraian: persyaratan kualifikasi}
      - {uraian: tata cara penyampaian dokumen kualifikasi}
  ba-evaluasi: {kertas_kerja: kertas kerja evaluasi penawaran yang tersimpan pada SPSE}
  keputusan-reviu-hasil:
    butir_reviu:
      - {uraian: Kesesuaian proses tender dengan dokumen pemilihan dan adendumnya}
      - {uraian: "Kebenaran hasil evaluasi administrasi, teknis, dan harga"}
      - {uraian: Kewajaran harga penetapan terhadap HPS dan pagu anggaran}
  undangan-langsung: {pukul: 10.00 waktu setempat}
  pengumuman-tender: {pukul: 10.00 waktu setempat}
  kontrak: {denda: 1/1000 (satu per seribu) dari nilai kontrak}
  hasil-periksa-administratif:
    dokumen_diperiksa:
      - {tahap: Perencanaan pengadaan, dokumen: RUP dan pengumumannya pada SIRUP}
      - {tahap: Persiapan pengadaan, dokumen: "Spesifikasi teknis, HPS, dan rancangan kontrak"}
      - {tahap: Pemilihan penyedia, dokumen: Laporan hasil pemilihan beserta lampirannya}
      - {tahap: Pelaksanaan kontrak, dokumen: "SPPBJ, kontrak, jaminan pelaksanaan, dan surat perintah"}
      - {tahap: Serah terima, dokumen: Berita acara pemeriksaan hasil pekerjaan dan BAST}
  ba-periksa-administratif:
    hasil_tahap:
      - {uraian: Perencanaan dan persiapan pengadaan}
      - {uraian: Pemilihan penyedia}
      - {uraian: Pelaksanaan kontrak dan serah terima}

  penilaian-kinerja-penyedia:
    aspek:
      - {uraian: Kualitas dan kuantitas, indikator: Kesesuaian hasil pekerjaan dengan spesifikasi dan volume dalam kontrak, bobot: 30}
      - {uraian: Biaya, indikator: Kemampuan mengendalikan biaya dalam nilai kontrak, bobot: 20}
      - {uraian: Waktu, indikator: Ketepatan penyelesaian terhadap jadwal, bobot: 30}
      - {uraian: Layanan, indikator: Komunikasi dan kecepatan menanggapi permintaan, bobot: 20}

  ba-rapat-persiapan-kontrak: {pembahasan: [{pokok: Finalisasi rancangan kontrak}, {pokok: Jaminan pelaksanaan}]}

konstruksi:
  ba-reviu-dpp:
    butir_reviu: [{uraian: Spesifikasi teknis dan gambar}, {uraian: Harga perkiraan sendiri}, {uraian: Rancangan kontrak}]
  ba-persiapan-pelaksanaan:
    program_mutu:
      - {isi: Informasi pekerjaan}
      - {isi: Organisasi kerja}
      - {isi: Jadwal pelaksanaan}
      - {isi: Prosedur pelaksanaan pekerjaan}
      - {isi: Prosedur instruksi kerja}
      - {isi: Pelaksana kerja}

barang:
  penetapan-metode:
    pertimbangan:
      - {uraian: barang bersifat tidak kompleks sehingga kualifikasi dapat dinilai bersamaan dengan evaluasi penawaran}
      - {uraian: spesifikasi barang dapat diuraikan secara jelas sehingga penawaran dapat dibandingkan menurut harganya}
  ba-rapat-persiapan-kontrak:
    pembahasan: [{pokok: Finalisasi rancangan kontrak}, {pokok: Jaminan pelaksanaan}, {pokok: Pengiriman}]
  penilaian-kinerja-penyedia:
    aspek:
      - {uraian: Kualitas dan kuantitas, indikator: Kesesuaian barang dengan spesifikasi dan volume dalam kontrak, bobot: 30}
      - {uraian: Biaya, indikator: Kemampuan mengendalikan biaya dalam nilai kontrak, bobot: 20}
      - {uraian: Waktu, indikator: Ketepatan pengiriman terhadap jadwal, bobot: 30}
      - {uraian: Layanan, indikator: Komunikasi dan kecepatan menanggapi permintaan, bobot: 20}
  hasil-periksa-administratif:
    dokumen_diperiksa:
      - {tahap: Perencanaan pengadaan, dokumen: RUP dan pengumumannya pada SIRUP}
      - {tahap: Persiapan pengadaan, dokumen: "Spesifikasi teknis, HPS, dan rancangan kontrak"}
      - {tahap: Pemilihan penyedia, dokumen: Laporan hasil pemilihan beserta lampirannya}
      - {tahap: Pelaksanaan kontrak, dokumen: "SPPBJ, kontrak, jaminan pelaksanaan, dan SPP"}
      - {tahap: Serah terima, dokumen: Berita acara pemeriksaan pengiriman barang dan BAST}

konsultansi:
  surat-tugas-jf:
    tugas:
      - {uraian: membantu identifikasi kebutuhan jasa konsultansi menurut kodefikasi dan kategorisasi}
      - {uraian: "membantu penyusunan kerangka acuan kerja, RAB, pemaketan, dan rencana jadwal pengadaan"}
  surat-tugas-pendampingan:
    tugas:
      - {uraian: memeriksa kelengkapan sumber data dan perhitungan biaya langsung personel dan nonpersonel}
      - {uraian: memberikan saran atas rancangan kontrak beserta cara pembayarannya}
  laporan-reviu-spek-rab:
    butir_reviu:
      - {uraian: Kesesuaian kerangka acuan kerja dengan kebutuhan}
      - {uraian: Kualifikasi dan jumlah tenaga ahli}
      - {uraian: Kesesuaian RAB dengan RKA dan pagu DPA}
  hps:
    rincian:
      - {uraian: "Biaya langsung personel, tenaga ahli"}
      - {uraian: "Biaya langsung personel, tenaga pendukung"}
      - {uraian: Biaya langsung nonpersonel}
  dok-persiapan-pengadaan:
    isi_bundel: [{dokumen: Kerangka Acuan Kerja}, {dokumen: Harga Perkiraan Sendiri}, {dokumen: Rancangan kontrak}]
  sk-pokja:
    tugas:
      - {uraian: melaksanakan reviu dokumen persiapan pengadaan}
      - {uraian: menyusun jadwal dan dokumen pemilihan}
      - {uraian: melaksanakan prakualifikasi dan seleksi sampai dengan pelaporan hasilnya}
  ba-reviu-dpp:
    butir_reviu: [{uraian: Kerangka acuan kerja}, {uraian: Harga perkiraan sendiri}, {uraian: Rancangan kontrak}]
  penetapan-metode:
    pertimbangan:
      - {uraian: pekerjaan dilaksanakan oleh badan usaha jasa konsultansi yang berpengalaman dalam pekerjaan sejenis}
      - {uraian: "mutu usulan teknis menentukan hasil pekerjaan, sedangkan lingkup, tenaga ahli, dan waktunya dapat diuraikan dalam kerangka acuan kerja"}
    metode_penyampaian: Dua file
  pengumuman-tender:
    syarat_peserta:
      - {uraian: tercantum dalam daftar pendek hasil prakualifikasi}
      - {uraian: "menyampaikan penawaran administrasi, teknis, dan biaya sesuai dengan dokumen pemilihan"}
  bapp:
    pokok_penjelasan:
      - {uraian: lingkup pekerjaan dan keluarannya}
      - {uraian: tata cara penyampaian penawaran dan metode evaluasi}
  ba-evaluasi: {kertas_kerja: kertas kerja evaluasi teknis dan biaya yang tersimpan pada SPSE}
  ba-klarifikasi-negosiasi:
    rincian_negosiasi: [{uraian: Biaya langsung personel}, {uraian: Biaya langsung nonpersonel}]
  keputusan-reviu-hasil:
    butir_reviu:
      - {uraian: Kesesuaian proses seleksi dengan dokumen pemilihan dan adendumnya}
      - {uraian: "Kebenaran hasil evaluasi kualifikasi, teknis, dan biaya"}
      - {uraian: Kewajaran harga hasil negosiasi terhadap HPS dan pagu anggaran}
  hasil-periksa-administratif:
    dokumen_diperiksa:
      - {tahap: Perencanaan pengadaan, dokumen: RUP dan pengumumannya pada SIRUP}
      - {tahap: Persiapan pengadaan, dokumen: "Kerangka acuan kerja, HPS, dan rancangan kontrak"}
      - {tahap: Pemilihan penyedia, dokumen: Laporan hasil pemilihan beserta lampirannya}
      - {tahap: Pelaksanaan kontrak, dokumen: "SPPBJ, kontrak, SPMK, dan laporan penyedia"}
      - {tahap: Serah terima, dokumen: Berita acara pemeriksaan hasil pekerjaan dan BAST}

tender:
  paket: {metode_pemilihan: Tender}

seleksi:
  paket: {metode_pemilihan: Seleksi}

pengadaan-langsung:
  paket: {metode_pemilihan: Pengadaan Langsung}
  ba-evaluasi: {kertas_kerja: kertas kerja evaluasi penawaran}
  keputusan-reviu-hasil: &reviu-hasil
    butir_reviu:
      - {uraian: Kesesuaian proses pemilihan dengan prosedurnya}
      - {uraian: Kemampuan calon penyedia untuk melaksanakan kontrak}

penunjukan-langsung:
  paket: {metode_pemilihan: Penunjukan Langsung}
  sk-pokja:
    tugas:
      - {uraian: melaksanakan reviu dokumen persiapan pengadaan}
      - {uraian: melaksanakan penunjukan langsung sampai dengan pelaporan hasilnya}
  keputusan-reviu-hasil: *reviu-hasil

tender-cepat:
  paket: {metode_pemilihan: Tender Cepat}
  sk-pokja:
    tugas:
      - {uraian: melaksanakan reviu dokumen persiapan pengadaan}
      - {uraian: melaksanakan tender cepat sampai dengan pelaporan hasilnya}
  keputusan-reviu-hasil: *reviu-hasil

e-purchasing:
  paket: {metode_pemilihan: E-purchasing}

swakelola:
  paket: {metode_pemilihan: Swakelola}
