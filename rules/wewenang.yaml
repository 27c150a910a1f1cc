# Siapa boleh apa di kantor. Selain `boleh`, semuanya baru berlaku setelah pemisahan tugas dinyalakan.
# Kantor menambah atau menggantinya dengan wewenang.yaml di samping profil.yaml: docs/kantor/mengatur.md.

peran:
  pokja: {nama: Pokja Pemilihan, boleh: [mengisi], lingkup: kelompok, pelaku: [pokja, kelompok-kerja]}
  pejabat-pengadaan: {nama: Pejabat Pengadaan, boleh: [mengisi], lingkup: unit, pelaku: [pejabat-pengadaan]}
  # PPK juga mencatat laporan tim swakelola, yang dapat berasal dari luar kantor.
  ppk: {nama: PPK, boleh: [mengisi], lingkup: unit, pelaku: [ppk, pejabat-penandatangan-kontrak, tim-persiapan, tim-pelaksana, tim-pengawas]}
  pa-kpa: {nama: PA/KPA, boleh: [mengisi], lingkup: unit, pelaku: [pa-kpa, pa, kpa]}
  pjphp-pphp: {nama: PjPHP/PPHP, boleh: [mengisi], lingkup: unit, pelaku: [pjphp-pphp]}
  staf:
    nama: Staf perangkat daerah
    boleh: [mengisi]
    lingkup: unit
    menyiapkan: [ppk, pejabat-penandatangan-kontrak, pejabat-pengadaan, tim-persiapan, tim-pelaksana, tim-pengawas]
  pptk: {nama: PPTK, boleh: [mengisi], lingkup: unit, pelaku: [pptk], menyiapkan: [ppk, pejabat-penandatangan-kontrak]}
  bendahara: {nama: Bendahara, boleh: [mengisi], lingkup: unit, pelaku: [bendahara]}
  ukpbj:
    nama: UKPBJ
    boleh: [mengisi, menugaskan]
    lingkup: kantor
    pelaku: [kepala-ukpbj, kepala-bagian-pbj, jf-ppbj, tim-kelembagaan-ukpbj, admin-pbj, verifikator-lpse, admin-ppe-lpse,
             kasubbag-lpse, kasubbag-pembinaan, pemilik-risiko, koordinator-risiko, komite-risiko]
  hukum: {nama: Bagian Hukum, boleh: [meninjau], lingkup: kantor}
  auditor: {nama: Auditor, boleh: [mengaudit], lingkup: kantor}
  administrator: {nama: Administrator, boleh: [mengelola, menugaskan]}

# Kantor yang menulis salah satu peran ini berikut `nama`-nya memakai perannya sendiri, tanpa mewarisi hak dari berkas ini.
peran_contoh: [staf, pptk, bendahara]

# Pelaku yang mengubah suatu tempat dalam berkas kasus; tempat yang paling rinci menentukan, [] berarti siapa saja.
# Fakta yang tidak disebut milik pelaksana barisnya; isian naskah milik penerbit naskahnya.
tempat:
  kasus: []
  berlanjut: []
  alasan: []
  sop: [kepala-ukpbj]
  regulasi: [kepala-ukpbj]
  parameter: [kepala-ukpbj]
  tanggal: [ppk, pa-kpa, kepala-ukpbj]
  paket: [ppk, pa-kpa]
  paket.hps: [ppk]
  paket.kode_tender: [ppk, pokja]
  paket.metode_pemilihan: [ppk, pokja]
  paket.kelompok_kerja: [kepala-ukpbj]
  pejabat: [ppk, pa-kpa, kepala-ukpbj]
  pejabat.pokja: [pokja, kepala-ukpbj]
  penyedia: [pokja, ppk, verifikator-lpse]
  penyedia.kualifikasi: [pokja]
  penyedia.pembuktian: [pokja]
  penyedia.penawaran: [pokja]
  penyedia.keluar: [ppk]
  daftar_hitam: [pokja, verifikator-lpse]
  sumber_daftar_hitam: [pokja, verifikator-lpse]
  jawaban_daftar_hitam: [pokja, verifikator-lpse]
  isian.penyelenggara: [ppk, pa-kpa]
  fakta.tipe_swakelola: [ppk, pa-kpa]
  isian.jadwal: [pokja]
  isian.pengulangan: [pokja, ppk]
  # Pelaksana baris ini mengajukan; yang menjawab pihak lain.
  fakta.sanggah_diterima: [pokja]
  fakta.sanggah_banding: [kpa]
  fakta.jawaban_pa: [pa]
  fakta.penunjukan_langsung_disetujui: [pa-kpa]

# Pelaku di bawah `tempat` yang digantikan nilai suatu keputusan, bila paket itu sudah mengambilnya.
pelaku_menurut_keputusan:
  pokja: pelaksana-pemilihan

# Bagian yang boleh disiapkan siapa pun yang membuat paket.
bebas_saat_dibuat: [sop, regulasi, tanggal, pejabat, isian]

# Pelaku untuk yang tidak mempunyai pelaksana, dan untuk memindahkan paket ke aturan baru.
lainnya: [kepala-ukpbj]

# Pelaku yang memulai putaran baru, dan yang menutup paket atau membukanya kembali.
tindakan:
  putaran: [pokja, pejabat-pengadaan, kepala-ukpbj]
  dibatalkan: [pa-kpa]
  diarsipkan: [ppk, pa-kpa, kepala-ukpbj]

# Penerbit naskah pelengkap, dan naskah yang penanda tangannya bukan pelaksana barisnya.
naskah:
  bahp: [pokja]
  laporan-hasil-pemilihan: [pokja] # PPK menerimanya
  laporan-prakualifikasi-gagal: [pokja]
  ba-pembukaan-penawaran: [pokja]
  ba-tender-gagal: [pokja]
  jawaban-sanggah: [pokja]
  jawaban-sanggah-kualifikasi: [pokja]
  ba-pembatalan: [pa-kpa]
  ba-penyelesaian-penolakan: [pejabat-penandatangan-kontrak]
  catatan-eskalasi: [koordinator-risiko]
  catatan-katalog: [ppk]
  catatan-metode: [ppk]
  nota-pengembalian: [ppk]
  pengumuman-hasil-teknis: [pokja]
  jawaban-sanggah-banding: [pa-kpa]
  sk-pejabat-pengadaan: [pa]
  rancangan-kontrak: [ppk] # juga yang final, dan dalam prosedur nasional
  daftar-hadir: []
  pakta-integritas: [pokja, pejabat-pengadaan, ppk]
  surat-jaminan: [pokja, ppk]
  penilaian-kinerja-penyedia: [ppk]
  adendum-kontrak: [pejabat-penandatangan-kontrak]
  ba-keadaan-kahar: [pejabat-penandatangan-kontrak]
  ba-pembayaran: [pejabat-penandatangan-kontrak]
  ba-pemeriksaan-bersama: [pejabat-penandatangan-kontrak]
  ba-pemeriksaan-termin: [pejabat-penandatangan-kontrak]
  ba-persiapan-pelaksanaan: [pejabat-penandatangan-kontrak]
  ba-rapat-persiapan-kontrak: [pejabat-penandatangan-kontrak]
  ba-uang-muka: [pejabat-penandatangan-kontrak]
  bast-akhir: [pejabat-penandatangan-kontrak]
  bast-pertama: [pejabat-penandatangan-kontrak]
  kontrak: [pejabat-penandatangan-kontrak]
  pemutusan-kontrak: [pejabat-penandatangan-kontrak]
  perhitungan-denda: [pejabat-penandatangan-kontrak]
  spk: [pejabat-penandatangan-kontrak]
  surat-pesanan: [pejabat-penandatangan-kontrak]
  surat-peringatan: [pejabat-penandatangan-kontrak]
  usulan-daftar-hitam: [ppk]

# Naskah yang penerbitnya adalah nilai suatu keputusan.
naskah_menurut_keputusan:
  ba-penetapan-pemenang: penetap-pemenang
  ba-reviu-dpp: pelaksana-pemilihan
  undangan-langsung: pelaksana-pemilihan
  ba-hasil-langsung: pelaksana-pemilihan
  pengumuman-penunjukan: pelaksana-pemilihan
  bapp: pelaksana-pemilihan
  ba-pembukaan-penawaran: pelaksana-pemilihan
  ba-evaluasi: pelaksana-pemilihan
  ba-pembuktian: pelaksana-pemilihan
  ba-klarifikasi-negosiasi: pelaksana-pemilihan

# Naskah yang penerbitnya lain bila suatu keputusan bernilai tertentu; mendahului kedua daftar di atas.
naskah_menurut_hasil:
  ba-penetapan-pemenang: {jawaban-pa=dianggap-setuju: [pokja]}
  ba-tender-gagal:
    pernyataan-gagal=pa-kpa: [pa-kpa]
    jawaban-pa=ditolak: [pa]
    keputusan-pa=tender-ulang: [pa-kpa]
    cepat-verifikasi=gagal-oleh-pa-kpa: [pa-kpa]
  nota-pengembalian:
    persetujuan-rencana-kinerja=perbaikan: [kepala-ukpbj]
    pelaksana-pemilihan=pejabat-pengadaan: [pejabat-pengadaan]
    pelaksana-pemilihan=pokja: [pokja]

# Naskah lain yang bunyinya bergantung pada nilai rahasia ikut dirahasiakan, kecuali yang berikut.
naskah_terbuka: [pengumuman-pemenang, pengumuman-penunjukan, kontrak, spk, spp, bast, nota-pesanan, bast-pembelian, kuitansi, surat-pesanan]

rahasia:
  rincian-hps: # Pasal 26 Perpres 16/2018 sebagaimana diubah: "Rincian HPS bersifat rahasia."
    nama: rincian HPS
    peran: [ppk, pa-kpa, pokja, pejabat-pengadaan, staf, pptk, hukum, auditor]
    naskah: [hps]
  penawaran:
    nama: penawaran
    peran: [ppk, pa-kpa, pokja, pejabat-pengadaan, hukum, auditor]
    tempat: [penyedia.penawaran]
    diulang_di: [isian.kontrak.barang.harga_satuan, isian.kontrak.nilai, isian.kontrak.nilai_sebelum_ppn, isian.kontrak.ppn]
    naskah: [bahp, ba-penetapan-pemenang, ba-hasil-langsung]
    terbuka_setelah: [pengumuman-pemenang, sppbj, kontrak, surat-pesanan] # pengumuman memuat harga dan hasil evaluasinya
  evaluasi:
    nama: catatan evaluasi dan negosiasi
    peran: [ppk, pa-kpa, pokja, pejabat-pengadaan, hukum, auditor]
    # Juga lampirannya. Dokumen peserta memuat lebih dari yang diumumkan, jadi tidak ikut terbuka.
    naskah: [ba-pembukaan-penawaran, ba-evaluasi, ba-klarifikasi-negosiasi, dok-penawaran, isian-kualifikasi,
             daftar-peserta-evaluasi, daftar-calon-pemenang]
