# Cara kantor baru disiapkan dari contoh.yaml: mana yang rekaan, dan apa yang diusulkan sebagai gantinya.

# Nilai dalam contoh.yaml yang memuat salah satu kata ini tidak dipakai kantor sungguhan.
rekaan: [Contoh, CONTOH, .example, "00000000", Nama Ketua, Nama Anggota, Januari 2020]
khas_paket: ["0 WITA"]
teks_paket_dahulu: # sampai 0.8.0, `pbj init` menyalinnya ke profil kantor
  - Kesesuaian spesifikasi teknis dengan kebutuhan puskesmas
  - Uraian spesifikasi kelengkapan medis
  - memiliki izin usaha perdagangan kendaraan bermotor atau alat kesehatan
  - memiliki surat dukungan dari agen pemegang merek
  - spesifikasi kendaraan dan kelengkapan medisnya
  - pekerjaan dilaksanakan oleh badan usaha jasa konsultansi yang berpengalaman merencanakan bangunan rumah sakit
  - Gambar rinci dan rencana anggaran biaya
  - memiliki izin usaha jasa konsultansi bidang perencanaan arsitektur
  - izin usaha jasa konsultansi bidang perencanaan arsitektur
  - lingkup pekerjaan dan keluaran perencanaan
khas_daerah: [Balangan, BALANGAN, Paringin] # kecuali di daerah itu sendiri

daerah: Kabupaten Balangan
bagian: Bagian Pengadaan Barang dan Jasa
induk: Sekretariat Daerah
kepala_daerah: {Kabupaten: Bupati, Kota: Wali Kota, Provinsi: Gubernur}
zona_waktu: {tempat: lazim.semua.jadwal-pemilihan.zona_waktu, pilihan: [WIB, WITA, WIT]}

beda_hukum: >-
  Perbup 21/2020 disusun sebelum Perpres diubah pada 2021 dan 2025: dengannya program ini menggagalkan tender yang
  penawarannya kurang dari tiga dan masih meminta pemeriksaan PjPHP, sedangkan menurut hukum yang berlaku satu penawaran
  cukup dan PjPHP sudah ditiadakan.

pedoman: # dasar hukum yang ditambahkan `pedoman: ya` di samping `bawaan`
  - teks: >-
      Peraturan Lembaga Kebijakan Pengadaan Barang/Jasa Pemerintah Nomor 3 Tahun 2026 tentang Pedoman Persiapan dan Pelaksanaan
      Pengadaan Barang/Jasa Pemerintah Melalui Penyedia
    berlaku_sejak: 2026-09-22
    regulasi: peraturan-lkpp-3-2026
    naskah: [sk-pokja, hps, dok-persiapan-pengadaan, ba-reviu-dpp, penetapan-metode,
             ba-penetapan-kualifikasi, laporan-prakualifikasi-gagal, jawaban-sanggah-kualifikasi, ba-evaluasi, ba-klarifikasi-negosiasi,
             bahp, ba-hasil-langsung, ba-penetapan-pemenang, jawaban-sanggah, jawaban-sanggah-banding, ba-tender-gagal, ba-pembatalan,
             ba-penyelesaian-penolakan, ba-pembahasan-perselisihan, keputusan-pa]

jabatan_unit: # peran di perangkat daerah; yang lain di kantor
  pa: Pengguna Anggaran
  ppk: Pejabat Pembuat Komitmen
  pejabat_pengadaan: Pejabat Pengadaan
  pptk: Pejabat Pelaksana Teknis Kegiatan
  bendahara: Bendahara Pengeluaran
  kpa: Kuasa Pengguna Anggaran
  pa_kpa: Pengguna Anggaran/Kuasa Pengguna Anggaran
  pejabat_penandatangan_kontrak: Pejabat Penandatangan Kontrak
  pjphp_pphp: Pejabat Pemeriksa Hasil Pekerjaan
peran_utama: [kepala_bagian_pbj, pa, ppk, pejabat_pengadaan, pptk, bendahara] # ditawarkan lebih dahulu

lazim: # di samping `lazim` contoh yang bukan rekaan
  barang: &syarat
    pengumuman-tender:
      syarat_peserta:
        - {uraian: memiliki izin usaha yang sesuai dengan bidang pekerjaan}
        - {uraian: tidak masuk dalam daftar hitam}
  konstruksi: *syarat
  jasa-lainnya: *syarat

di_kantor_unit: # naskah yang `tempat`-nya kantor perangkat daerah
  semua: [ba-rapat-persiapan-kontrak, ba-pemeriksaan-hasil, ba-periksa-administratif, bast]
  pengadaan-langsung: [ba-reviu-dpp, ba-pembukaan-penawaran, ba-evaluasi, ba-pembuktian, ba-klarifikasi-negosiasi]

# Kantor yang belum pernah menomori naskah memakai satu pola. Pola dalam contoh.yaml tetap, karena profil tanpa `nomor` mewarisinya.
nomor:
  pola: "027/{urut}/{kode}/{unit}/{bulan_romawi}/{tahun}"
  unit: PBJ
  kode: { # bersama `kode` dalam contoh.yaml, inilah yang dirujuk `kode_bawaan: ya`
    penilaian-katalog: KATALOG, survei-harga: SURVEI, sk-pejabat-pengadaan: SK-PP, justifikasi-penunjukan: JUSTIFIKASI,
    undangan-langsung: UND, ba-hasil-langsung: BAHPL, pengumuman-penunjukan: PENG-PENUNJUKAN, nota-pesanan: NP, surat-pesanan: SP,
    laporan-reviu-spek-rab: LAP-REVIU, dok-persiapan-pengadaan: DPP, permohonan-pemilihan: MOHON-PEMILIHAN, sk-tim-swakelola: SK-SWA,
    kak-swakelola: KAK-SWA, kontrak-swakelola: KTR-SWA, laporan-swakelola: LAP-SWA, bast-swakelola: BAST-SWA, pembayaran-swakelola: BAP-SWA,
    keputusan-reviu-hasil: REVIU-HASIL, keputusan-pa: KEP-PA, ba-pemeriksaan-hasil: BA-PERIKSA, hasil-periksa-administratif: LK-ADM,
    ba-periksa-administratif: BA-ADM, jawaban-sanggah-banding: JSB, ba-rapat-persiapan-kontrak: BA-RAPAT-KONTRAK,
    penilaian-kinerja-penyedia: KINERJA-PENYEDIA, ba-pembayaran: BAP, penyerahan-ke-pa: PENYERAHAN, usulan-daftar-hitam: USUL-DH,
    ba-pembatalan: BA-BATAL, ba-penyelesaian-penolakan: BA-PENOLAKAN, catatan-katalog: CAT-KATALOG, catatan-metode: CAT-METODE,
    sk-ppk: SK-PPK, surat-permohonan-asistensi: MOHON-ASISTENSI, persetujuan-spek-rab: KEP-SPEK, rancangan-kontrak: RANC-KONTRAK,
    perbaikan-dpp: PERBAIKAN-DPP, keputusan-ppk-perubahan: KEP-PERUBAHAN, cek-anggaran: CEK-DPA, sp-perbaikan-administrasi: SP-PERBAIKAN,
    perbaikan-administrasi: PERBAIKAN-ADM, usulan-perbaikan-rup: USUL-RUP,
  }
  pola_naskah: # bukan naskah paket
    undangan-sosialisasi: "005/{urut}/PBJ/{bulan_romawi}/{tahun}"
    tanda-terima-surat: "{urut}/{bulan}/{tahun}"
