# Kartu galeri. Setiap kartu mencoba satu kasus terisi dengan nilai lain; `uraian` diawali nama SOP Perbup-nya.
#   contoh     kasus dalam samples/, sebagai `folder/nama`; tanpa folder berarti samples/mulai/
#   isi        nilai yang menggantikan nilai kasus itu, menurut tempatnya; null menghapusnya. Tanggalnya ikut bergeser
#   masukan    yang dapat diubah orang, menurut tempatnya. Fakta membawa pertanyaan dan pilihannya sendiri
#     judul, petunjuk   label dan keterangannya
#     pilihan           yang ditawarkan, masing-masing dengan nilai yang mengikutinya
#     opsional, bawaan  boleh kosong; `bawaan` adalah tempat yang nilainya lalu dipakai
#     penawar           sebanyak itu penyedianya
#     harga             HPS dan penawaran ikut sebanding
#     tanggal           dibaca hari dahulu, lalu bulan
#   awal       teks masukan sebelum orang mengetik
#   keputusan  yang terakhir diambil dari daftar ini menentukan hasilnya
#   hasil      satu untuk setiap `nilai` keputusan itu
#     artinya           hasilnya dalam kata sehari-hari; `{nama}` menjadi nilai parameter yang dibaca keputusan itu
#     naskah            satu nama atau daftar; `nama.2` adalah salinan kedua
#     kasus, isi        kasus lain yang memuat isian naskah itu, dan nilai yang hanya diperlukan hasil ini
#     judul             tautan dari daftar kartu ke `kasus` itu, yang harus ada dalam samples/mulai/
#   nasional   kata sehari-hari untuk nilai yang hanya dikenal hukum nasional

# Yang dituntut hukum yang lebih baru, bila sebuah contoh digeser ke `sejak` atau sesudahnya.
digeser:
  - sejak: 2022-04-01 # PPN 11%, dengan HPS yang tetap
    contoh: [proses-utama/pengadaan-lengkap-barang]
    isi: {"isian.hps.rincian[2].harga_satuan": 582918919, "isian.hps.rincian[2].jumlah": 582918919, isian.hps.ppn: 233081081}
  - sejak: 2022-04-01
    contoh: [proses-utama/pengadaan-lengkap-konsultansi]
    isi: {"isian.hps.rincian[3].harga_satuan": 1420360360, "isian.hps.rincian[3].jumlah": 1420360360, isian.hps.ppn: 1139639640}
  - sejak: 2025-04-30
    contoh: [proses-utama/pengadaan-lengkap-barang, proses-utama/pengadaan-lengkap-konsultansi]
    isi: {isian.penetapan-metode.katalog: tidak tersedia}
  - sejak: 2026-09-22
    contoh: [kuorum-terpenuhi, pemenang-oleh-pokja, pemenang-oleh-pa, pelaksanaan-kontrak/kembali-untuk-evaluasi-ulang,
             proses-utama/pengadaan-lengkap-barang, tender-seleksi/sanggah-banding-dengan-naskah-lengkap]
    peserta_lulus: {pembuktian.sesuai: ya}

kelompok:
  Keputusan:
    kuorum:
      judul: Kuorum tiga penawaran
      uraian: SOP Tender/Seleksi. Batas pemasukan penawaran tender sudah lewat. Cukupkah penawarannya?
      contoh: kuorum-terpenuhi
      keputusan: [kuorum-penawaran, kuorum-penawaran-perpanjangan]
      masukan:
        fakta.jumlah_penawaran: {judul: Jumlah penawaran yang masuk, penawar: true}
        fakta.jumlah_penawaran_perpanjangan:
          judul: Jumlah seluruhnya setelah perpanjangan
          petunjuk: Hanya dipakai bila penawaran kurang. Kosong berarti tidak bertambah.
          bawaan: fakta.jumlah_penawaran
          penawar: true
      hasil:
        - {judul: "Kuorum terpenuhi: berita acara evaluasi", kasus: kuorum-terpenuhi, nilai: terpenuhi, naskah: ba-evaluasi,
           artinya: "Kuorum terpenuhi: penawaran dievaluasi"}
        - {judul: "Tetap kurang: berita acara tender gagal", kasus: kuorum-gagal, nilai: gagal, naskah: ba-tender-gagal,
           artinya: "Penawaran tetap kurang: tender gagal"}
    penetapan:
      judul: Pemenang ditetapkan Pokja atau PA/KPA
      uraian: SOP Tender/Seleksi. Evaluasi sudah selesai. Jenis dan pagu paket menentukan siapa yang menetapkan pemenang.
      contoh: pemenang-oleh-pokja
      keputusan: [penetap-pemenang]
      masukan: &jenis_dan_pagu
        paket.jenis:
          judul: Jenis pengadaan
          pilihan:
            barang: {paket.nama: Pengadaan Alat Kesehatan Contoh}
            konstruksi: {}
            jasa-lainnya: {paket.nama: Jasa Kebersihan Puskesmas Contoh}
            konsultansi:
              paket.nama: Perencanaan Gedung Puskesmas Contoh
              paket.metode_pemilihan: Seleksi, prakualifikasi, biaya terendah
        paket.pagu: {judul: Pagu anggaran, petunjuk: HPS dan harga penawaran ikut disesuaikan., harga: true}
      nasional: &penetap_nasional {pa: "Pemenang ditetapkan PA, bukan KPA"}
      hasil: &penetap
        - {judul: Penetapan pemenang oleh Pokja, kasus: pemenang-oleh-pokja, nilai: pokja, naskah: ba-penetapan-pemenang,
           artinya: Pemenang ditetapkan Pokja Pemilihan}
        - {judul: Penetapan pemenang oleh PA/KPA, kasus: pemenang-oleh-pa, nilai: pa-kpa, naskah: ba-penetapan-pemenang,
           artinya: Pemenang ditetapkan PA/KPA}
    penetapan-konsultansi:
      judul: Pemenang jasa konsultansi
      uraian: SOP Tender/Seleksi. Untuk jasa konsultansi, batas kewenangan Pokja lebih rendah.
      contoh: pemenang-oleh-pokja
      awal: {paket.jenis: konsultansi, paket.pagu: Rp10.000.000.000}
      keputusan: [penetap-pemenang]
      masukan: *jenis_dan_pagu
      nasional: *penetap_nasional
      hasil: *penetap
    daftar-hitam:
      judul: Pemeriksaan daftar hitam
      uraian: SOP Registrasi penyedia. Sebuah CV mendaftar di LPSE. Verifikator memeriksa daftar hitam.
      contoh: daftar-hitam-ditolak
      keputusan: [daftar-hitam]
      masukan:
        penyedia[1].nama: {judul: Nama pemohon}
        penyedia[1].npwp: {judul: NPWP pemohon, petunjuk: "Daftar hitam memuat CV Contoh Dua, NPWP 00.222.333.4-735.000."}
        daftar_hitam[1].mulai: {judul: Sanksi mulai, tanggal: true}
        daftar_hitam[1].selesai: {judul: Sanksi berakhir, tanggal: true}
        isian.hasil-daftar-hitam.tanggal: {judul: Tanggal pengecekan, tanggal: true}
      hasil:
        - {judul: "Masuk daftar hitam: hasil pemeriksaannya", kasus: daftar-hitam-ditolak, nilai: masuk, naskah: hasil-daftar-hitam,
           artinya: "Masuk daftar hitam: pendaftaran ditolak"}
        - {judul: "Tidak masuk: hasil pemeriksaannya", kasus: daftar-hitam-bersih, nilai: tidak-masuk, naskah: hasil-daftar-hitam,
           artinya: "Tidak masuk daftar hitam: pendaftaran dilanjutkan"}
    masa-audit:
      judul: Masa audit
      uraian: SOP Registrasi auditor. Auditor meminta akun. Surat tugasnya mungkin tidak menyebut kapan audit berakhir.
      contoh: audit-30-hari
      keputusan: [masa-audit]
      masukan:
        isian.surat-info-akun.tanggal: {judul: Tanggal akun dibuat, tanggal: true}
        fakta.masa_audit_selesai:
          judul: Akhir audit menurut surat tugas
          petunjuk: Misalnya 13 November 2020. Kosongkan bila tidak disebut.
          opsional: true
          tanggal: true
      hasil:
        - {judul: Surat akun untuk 30 hari, kasus: audit-30-hari, nilai: default-30-hari, naskah: surat-info-akun,
           artinya: "Akun berlaku {masa_audit_hari} hari"}
        - {judul: Surat akun menurut surat tugas, kasus: audit-sesuai-surat-tugas, nilai: sesuai-surat-tugas, naskah: surat-info-akun,
           artinya: Akun berlaku menurut surat tugas}

  Tahap pengadaan:
    proses-utama:
      judul: Dari HPS sampai serah terima
      uraian: SOP Proses utama. Tender ambulans menjalani semua tahap, asalkan anggarannya tersedia.
      contoh: proses-utama/pengadaan-lengkap-barang
      keputusan: [ketersediaan-anggaran]
      masukan: {fakta.anggaran_tersedia: {}}
      hasil:
        - {nilai: tersedia, naskah: [hps, ba-penetapan-pemenang, sppbj, bast], artinya: "Anggaran tersedia: pengadaan berlanjut sampai serah terima"}
        - nilai: tidak-tersedia
          artinya: "Anggaran tidak tersedia: tender dibatalkan"
          naskah: ba-pembatalan
          isi: {isian.ba-pembatalan.tanggal: 2020-09-01}
    perencanaan-pengadaan:
      judul: Asistensi perencanaan
      uraian: SOP Perencanaan pengadaan. Sebuah dinas merencanakan gedung RSUD, dan dapat meminta bantuan UKPBJ.
      contoh: proses-utama/pengadaan-lengkap-konsultansi
      keputusan: [asistensi-perencanaan]
      masukan: {fakta.perlu_asistensi: {}}
      hasil:
        - {nilai: diperlukan, naskah: surat-tugas-jf, artinya: Pengelola pengadaan ditugaskan memberi asistensi}
        - nilai: tidak-diperlukan
          artinya: "Tanpa surat tugas: naskah pertama adalah reviu PPK pada tahap persiapan"
          naskah: laporan-reviu-spek-rab
          isi: {isian.laporan-reviu-spek-rab.dibantu_jf: tidak}
    persiapan-pengadaan:
      judul: Pendampingan penyusunan HPS
      uraian: SOP Persiapan pengadaan. KAK dan RAB sudah disetujui, dan PPK menyusun HPS.
      contoh: proses-utama/pengadaan-lengkap-konsultansi
      keputusan: [pendampingan-hps]
      masukan: {fakta.perlu_pendampingan: {}}
      hasil:
        - {nilai: diperlukan, naskah: [surat-tugas-pendampingan, hps], artinya: PPK didampingi pengelola pengadaan}
        - {nilai: tidak-diperlukan, naskah: hps, artinya: PPK menyusun HPS tanpa pendampingan}
    persiapan-pemilihan:
      judul: Reviu dokumen persiapan
      uraian: SOP Persiapan pemilihan. Pokja memeriksa dokumen dari PPK sebelum menetapkan metodenya.
      contoh: proses-utama/pengadaan-lengkap-barang
      keputusan: [reviu-dokumen-persiapan]
      masukan: {fakta.dokumen_lengkap: {}}
      hasil:
        - {nilai: lengkap, naskah: [ba-reviu-dpp, penetapan-metode], artinya: "Dokumen lengkap: Pokja menetapkan metode"}
        - nilai: tidak-lengkap
          artinya: "Dokumen belum lengkap: dikembalikan kepada PPK"
          naskah: ba-reviu-dpp
          isi:
            isian.ba-reviu-dpp.butir_reviu[1].sesuai: tidak
            isian.ba-reviu-dpp.butir_reviu[1].catatan: Kelengkapan medis belum diuraikan
            isian.ba-reviu-dpp.butir_reviu[1].tindak_lanjut: Dilengkapi PPK
    prakualifikasi:
      judul: Peserta yang lulus kualifikasi
      uraian: SOP Prakualifikasi. Tiga konsultan mendaftar, dan Pokja sudah membuktikan kualifikasinya.
      contoh: prakualifikasi/gagal-dengan-laporan-lengkap
      keputusan: [kuorum-lulus]
      masukan:
        fakta.jumlah_lulus:
          pilihan:
            "2": {}
            "3":
              penyedia[3].pembuktian.sesuai: ya
              penyedia[3].pembuktian.alasan: null
              isian.laporan-prakualifikasi-gagal.kronologi[5].keterangan: Tiga peserta lulus
      hasil:
        - {nilai: gagal, naskah: laporan-prakualifikasi-gagal, artinya: "Yang lulus kurang: prakualifikasi gagal"}
        - {nilai: terpenuhi, naskah: ba-penetapan-kualifikasi, artinya: "Yang lulus cukup: hasil kualifikasi ditetapkan"}
    pelaksanaan-kontrak:
      judul: PPK menolak hasil pemilihan
      uraian: SOP Pelaksanaan kontrak. PPK dan Pokja tidak sepakat tentang pemenangnya, sehingga PA/KPA memutuskan.
      contoh: pelaksanaan-kontrak/kembali-untuk-evaluasi-ulang
      keputusan: [keputusan-pa]
      masukan: {fakta.keputusan_pa: {}}
      hasil:
        - {nilai: evaluasi-ulang, naskah: keputusan-pa, artinya: Pokja mengevaluasi ulang penawaran}
        - nilai: menerima
          artinya: "Hasil pemilihan diterima: PPK menunjuk penyedia"
          naskah: keputusan-pa
          isi:
            isian.keputusan-pa.pertimbangan: [{uraian: kapasitas dua alat yang ditawarkan bersama-sama memenuhi syarat}]
        - nilai: penawaran-ulang
          artinya: Peserta menyampaikan penawaran ulang
          naskah: keputusan-pa
          isi: &syarat_tidak_jelas
            isian.keputusan-pa.pertimbangan: [{uraian: syarat kapasitas alat dalam dokumen pemilihan tidak jelas dan perlu diperbaiki}]
        - {nilai: tender-ulang, naskah: keputusan-pa, artinya: Tender diulang, isi: *syarat_tidak_jelas}

  Pengelolaan dan laporan:
    analisa-pelaku-usaha:
      judul: Adakah penyedia yang mampu?
      uraian: SOP Ketersediaan pelaku usaha. Dua konsultan dibandingkan dengan syarat kualifikasi sebuah paket.
      contoh: analisa-pelaku-usaha/tidak-ada-pelaku-usaha-yang-memenuhi
      keputusan: [ketersediaan-pelaku-usaha]
      masukan:
        fakta.jumlah_pelaku_usaha_memenuhi:
          pilihan:
            "0": {}
            "1":
              isian.laporan-analisa-penyedia.pelaku_usaha[1].memenuhi: ya
              isian.laporan-analisa-penyedia.pelaku_usaha[1].keterangan: Tenaga ahli bersertifikat ahli madya
              isian.laporan-analisa-penyedia.temuan: [{uraian: satu pelaku usaha mempunyai pengalaman dan tenaga ahli yang disyaratkan}]
      hasil:
        - {nilai: tidak-tersedia, naskah: [laporan-analisa-penyedia, ba-rencana-aksi], artinya: "Pelaku usaha tidak tersedia: perbaikan RUP diusulkan"}
        - nilai: tersedia
          artinya: Pelaku usaha tersedia
          naskah: laporan-analisa-penyedia
          isi:
            isian.laporan-analisa-penyedia.rekomendasi: [{uraian: pemilihan dilaksanakan menurut jadwal dalam RUP}]
    pengelolaan-kinerja:
      judul: Rapat capaian kinerja
      uraian: SOP Pengelolaan kinerja. Laporan triwulan dibahas, dan rapat menentukan tindak lanjutnya.
      contoh: pengelolaan-kinerja/rencana-disetujui-indikator-tercapai
      keputusan: [tindak-lanjut-kinerja]
      masukan: {fakta.hasil_rapat: {}}
      hasil:
        - {nilai: indikator-selesai, naskah: laporan-kinerja.2, artinya: "Indikator selesai: laporan akhir dibuat"}
        - {nilai: rekomendasi-disetujui, naskah: laporan-kinerja, artinya: Rekomendasi dalam laporan dilaksanakan}
        - {nilai: lanjut-tanpa-perbaikan, naskah: laporan-kinerja, artinya: Kegiatan dilanjutkan tanpa perbaikan}
    pengelolaan-risiko:
      judul: Risiko ditangani atau ditolerir
      uraian: SOP Pengelolaan risiko. Dua risiko sebuah tender sudah dianalisis.
      contoh: pengelolaan-risiko/risiko-ditangani-lalu-ditolerir
      keputusan: [penanganan-risiko]
      masukan: {fakta.risiko_perlu_ditangani: {}}
      hasil:
        - {nilai: ditangani, naskah: [register-risiko.3, laporan-konsolidasi-risiko], artinya: "Risiko ditangani, lalu hasilnya dilaporkan"}
        - {nilai: ditolerir, naskah: register-risiko.2, artinya: "Risiko ditolerir: cukup dicatat dalam register"}
    laporan-pemilihan:
      judul: Pengesahan laporan berkala
      uraian: SOP Laporan pemilihan. Draf laporan triwulan diajukan untuk disahkan.
      contoh: laporan-pemilihan/laporan-dikembalikan-lalu-disahkan
      isi: {fakta.laporan_disetujui: ya, "isian.laporan-pelaksanaan-pemilihan[1]": null}
      keputusan: [pengesahan-laporan]
      masukan: {fakta.laporan_disetujui: {}}
      hasil:
        - {nilai: disetujui, naskah: laporan-pelaksanaan-pemilihan.2, artinya: Laporan disahkan}
        - {nilai: dikembalikan, naskah: laporan-pelaksanaan-pemilihan, artinya: Draf dikembalikan untuk diperbaiki}

  Metode:
    pembelian-langsung:
      judul: Pembelian kecil
      uraian: Kursi tunggu hendak dibeli di toko. Adakah di katalog elektronik?
      contoh: pembelian-langsung/pembelian-lengkap-kuitansi
      keputusan: [pembelian-katalog]
      masukan: {fakta.katalog_elektronik: {}}
      hasil:
        - {nilai: dikecualikan, naskah: [penilaian-katalog, nota-pesanan, kuitansi], artinya: Boleh dibeli di toko setelah penilaian PPK}
        - {nilai: tidak-wajib, naskah: [nota-pesanan, kuitansi], artinya: Boleh langsung dibeli di toko}
        - nilai: wajib
          artinya: Wajib dibeli melalui katalog elektronik
          naskah: catatan-metode
          isi: {isian.catatan-metode.tanggal: 2026-10-05}
    pengadaan-langsung:
      judul: Pengadaan langsung dengan SPK
      uraian: Satu calon penyedia sudah diundang untuk menawar. Bagaimana hasilnya?
      contoh: pengadaan-langsung/spk-lengkap-barang
      keputusan: [spk-hasil]
      masukan: &hasil_penawaran
        fakta.hasil_penawaran:
          judul: Hasil negosiasi harga
          pilihan:
            disepakati: {}
            tidak-sepakat:
              penyedia[1].penawaran.harga_negosiasi: null
              penyedia[1].penawaran.memenuhi: null
              penyedia[1].penawaran.gugur: Harga satuan di atas harga pasar dan tidak diturunkan
              penyedia[1].penawaran.tahap_gugur: harga
      hasil:
        - {nilai: disepakati, naskah: [ba-hasil-langsung, spk], artinya: "Harga disepakati: SPK dibuat"}
        - {nilai: tidak-sepakat, naskah: ba-hasil-langsung, artinya: "Harga tidak disepakati: pelaku usaha lain diundang"}
    e-purchasing:
      judul: E-purchasing
      uraian: Laptop sudah dipilih di katalog elektronik dan harganya disepakati. Pesanan menunggu anggarannya.
      contoh: e-purchasing/katalog-lengkap-tanpa-hps
      keputusan: [kontrak-anggaran]
      masukan: {fakta.anggaran_tersedia: {}}
      hasil:
        - {nilai: tersedia, naskah: surat-pesanan, artinya: "Anggaran tersedia: surat pesanan dibuat"}
        - nilai: tidak-tersedia
          artinya: "Anggaran tidak tersedia: pembelian dibatalkan"
          naskah: ba-pembatalan
          isi: {isian.ba-pembatalan.tanggal: 2026-10-12}
    penunjukan-langsung:
      judul: Penunjukan langsung
      uraian: Modul laboratorium hanya dibuat pemegang paten, yang sudah menyampaikan penawarannya.
      contoh: penunjukan-langsung/penunjukan-lengkap-hak-paten
      keputusan: [penunjukan-hasil]
      masukan: *hasil_penawaran
      hasil:
        - {nilai: disepakati, naskah: [ba-hasil-langsung, pengumuman-penunjukan], artinya: "Harga disepakati: penyedia ditunjuk"}
        - nilai: tidak-sepakat
          artinya: "Harga tidak disepakati: penunjukan gagal"
          naskah: ba-hasil-langsung
          isi: {fakta.ada_calon_lain: tidak}
    tender-cepat:
      judul: Tender cepat
      uraian: Spesifikasi genset sudah rinci, dan peserta hanya menawar harga.
      contoh: tender-cepat/tender-cepat-lengkap
      keputusan: [cepat-verifikasi]
      masukan:
        fakta.sebab_gagal_tender_cepat:
          pilihan:
            tidak-ada: {}
            tidak-ada-yang-lulus:
              penyedia[2].pembuktian.sesuai: tidak
              penyedia[2].pembuktian.alasan: Izin usaha sudah dicabut
              penyedia[2].penawaran.gugur: Izin usaha sudah dicabut
              penyedia[2].penawaran.tahap_gugur: kualifikasi
      hasil:
        - {nilai: lulus, naskah: ba-penetapan-pemenang, artinya: Penawar terendah yang lulus verifikasi menang}
        - nilai: gagal
          artinya: "Tidak ada yang lulus verifikasi: tender cepat gagal"
          naskah: ba-tender-gagal
          isi:
            isian.ba-tender-gagal:
              tanggal: 2026-10-28
              tempat: Ruang Pokja Pemilihan
              tindak_lanjut: [{uraian: melaporkan kegagalan tender cepat kepada Pejabat Pembuat Komitmen}]
    tender:
      judul: Tender
      uraian: SOP Tender/Seleksi. Pemenang tender konstruksi sudah diumumkan, dan masa sanggah berakhir.
      contoh: tender-seleksi/sanggah-banding-dengan-naskah-lengkap
      isi: {isian.jawaban-sanggah-banding: null}
      keputusan: [sanggah]
      masukan: {fakta.ada_sanggah: {}}
      hasil:
        - {nilai: ada, naskah: jawaban-sanggah, artinya: "Ada sanggah: Pokja menjawabnya dahulu"}
        - nilai: tidak-ada
          artinya: "Tidak ada sanggah: hasil pemilihan dilaporkan kepada PPK"
          naskah: laporan-hasil-pemilihan
          isi:
            isian.jawaban-sanggah: null
            isian.laporan-hasil-pemilihan: {tanggal: 2020-09-04}
    seleksi:
      judul: Seleksi
      uraian: SOP Tender/Seleksi. Konsultan dipilih melalui prakualifikasi. Perubahan KAK sesudahnya memerlukan persetujuan PPK.
      contoh: proses-utama/pengadaan-lengkap-konsultansi
      keputusan: [persetujuan-adendum]
      masukan: {fakta.ppk_setuju_perubahan: {}}
      hasil:
        - {nilai: disetujui, naskah: [adendum, usulan-perubahan], artinya: "PPK setuju: Pokja menerbitkan adendum"}
        - {nilai: ditolak, naskah: usulan-perubahan, artinya: "PPK menolak usulan: seleksi berlanjut tanpa adendum", isi: {isian.adendum: null}}
    swakelola:
      judul: Swakelola
      uraian: Sebuah kegiatan tidak diserahkan kepada penyedia. Siapa yang melaksanakannya?
      contoh: swakelola/swakelola-tipe-ii-lengkap
      keputusan: [swakelola-tipe]
      masukan:
        fakta.tipe_swakelola:
          judul: Tipe swakelola
          petunjuk: Tipe I dikerjakan perangkat daerah sendiri, tipe II oleh instansi pemerintah lain.
          pilihan:
            i: {isian.penyelenggara.pelaksana: null, isian.sk-tim-swakelola.sk_pelaksana: null}
            ii: {}
      hasil:
        - {nilai: i, naskah: [sk-tim-swakelola, kak-swakelola], artinya: "Dikerjakan sendiri, tanpa kontrak"}
        - {nilai: ii, naskah: [sk-tim-swakelola, kontrak-swakelola], artinya: "Dikerjakan instansi lain, dengan kontrak swakelola"}
