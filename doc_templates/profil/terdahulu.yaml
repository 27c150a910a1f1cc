# Daftar bawaan yang pernah tersalin ke dalam profil kantor. Salinan yang tidak diubah dibaca sebagai daftar bawaan sekarang.
# Setiap butir menyebut naskah yang ditambahkan satu rilis, jadi daftar suatu rilis adalah gabungan butir sampai rilis itu.

kode: # `nomor.kode` dalam contoh.yaml
  - [surat-tugas-jf, surat-tugas-pendampingan, ba-reviu-dpp, penetapan-metode, jadwal-pemilihan, bapp, ba-evaluasi-kualifikasi,
     ba-pembuktian, laporan-prakualifikasi-gagal, adendum, ba-penetapan-kualifikasi, pengumuman-prakualifikasi, pengumuman-kualifikasi,
     pengumuman-tender, usulan-perubahan, ba-evaluasi, ba-klarifikasi-negosiasi, bahp, ba-penetapan-pemenang, pengumuman-pemenang,
     laporan-hasil-pemilihan, tembusan-hasil, ba-pembahasan-perselisihan, surat-info-akun, laporan-analisa-penyedia, ba-rencana-aksi,
     surat-edaran-kinerja, laporan-kinerja, register-risiko, laporan-konsolidasi-risiko, surat-permintaan-data,
     laporan-pelaksanaan-pemilihan, checklist-berkas-auditor, hasil-daftar-hitam, checklist-penyedia, tanda-terima-berkas, jawaban-sanggah,
     ba-pembukaan-penawaran, ba-tender-gagal, pakta-integritas, daftar-hadir]
  - [pengumuman-hasil-teknis]
  - [undangan-tender-cepat]
  - [jawaban-sanggah-kualifikasi, nota-pengembalian]
  - [catatan-eskalasi]
  - [laporan-pendampingan, ba-penjelasan-kualifikasi, persetujuan-kinerja, laporan-sosialisasi, rencana-penanganan]

pola_naskah: # `nomor.pola_naskah` dalam contoh.yaml
  - [laporan-reviu-spek-rab, hps, dok-persiapan-pengadaan, permohonan-pemilihan, sk-pokja, sppbj, spmk, spp, bast, undangan-sosialisasi,
     keputusan-reviu-hasil, keputusan-pa, ba-pemeriksaan-hasil, hasil-periksa-administratif, ba-periksa-administratif, tanda-terima-surat,
     jawaban-sanggah-banding, ba-rapat-persiapan-kontrak, penilaian-kinerja-penyedia]
  - [penilaian-katalog, survei-harga, sk-pejabat-pengadaan, justifikasi-penunjukan, undangan-langsung, ba-hasil-langsung,
     pengumuman-penunjukan, nota-pesanan, bast-pembelian, kuitansi, surat-pesanan, sk-tim-swakelola, kak-swakelola, kontrak-swakelola,
     laporan-swakelola, bast-swakelola, pembayaran-swakelola]
  - [ba-pembatalan, ba-penyelesaian-penolakan, catatan-katalog, catatan-metode]
  - [sk-ppk, surat-permohonan-asistensi, persetujuan-spek-rab, rancangan-kontrak, perbaikan-dpp, keputusan-ppk-perubahan, cek-anggaran,
     sp-perbaikan-administrasi, perbaikan-administrasi, usulan-perbaikan-rup]

kode_penyiapan: # `nomor.kode` kantor yang disiapkan dengan satu pola
  - [surat-tugas-jf, surat-tugas-pendampingan, ba-reviu-dpp, penetapan-metode, jadwal-pemilihan, bapp, ba-evaluasi-kualifikasi,
     ba-pembuktian, laporan-prakualifikasi-gagal, adendum, ba-penetapan-kualifikasi, pengumuman-prakualifikasi, pengumuman-kualifikasi,
     pengumuman-tender, undangan-tender-cepat, usulan-perubahan, ba-evaluasi, ba-klarifikasi-negosiasi, bahp, ba-penetapan-pemenang,
     pengumuman-pemenang, laporan-hasil-pemilihan, tembusan-hasil, ba-pembahasan-perselisihan, surat-info-akun, laporan-analisa-penyedia,
     ba-rencana-aksi, surat-edaran-kinerja, laporan-kinerja, register-risiko, laporan-konsolidasi-risiko, surat-permintaan-data,
     laporan-pelaksanaan-pemilihan, checklist-berkas-auditor, hasil-daftar-hitam, checklist-penyedia, tanda-terima-berkas, jawaban-sanggah,
     ba-pembukaan-penawaran, pengumuman-hasil-teknis, ba-tender-gagal, pakta-integritas, daftar-hadir, penilaian-katalog, survei-harga,
     sk-pejabat-pengadaan, justifikasi-penunjukan, undangan-langsung, ba-hasil-langsung, pengumuman-penunjukan, nota-pesanan, surat-pesanan,
     laporan-reviu-spek-rab, dok-persiapan-pengadaan, permohonan-pemilihan, sk-tim-swakelola, kak-swakelola, kontrak-swakelola,
     laporan-swakelola, bast-swakelola, pembayaran-swakelola, keputusan-reviu-hasil, keputusan-pa, ba-pemeriksaan-hasil,
     hasil-periksa-administratif, ba-periksa-administratif, jawaban-sanggah-banding, ba-rapat-persiapan-kontrak, penilaian-kinerja-penyedia,
     ba-pembayaran, penyerahan-ke-pa, usulan-daftar-hitam]
  - [jawaban-sanggah-kualifikasi, nota-pengembalian, ba-pembatalan, ba-penyelesaian-penolakan, catatan-katalog, catatan-metode]
  - [catatan-eskalasi]
  - [laporan-pendampingan, ba-penjelasan-kualifikasi, persetujuan-kinerja, laporan-sosialisasi, rencana-penanganan, sk-ppk,
     surat-permohonan-asistensi, persetujuan-spek-rab, rancangan-kontrak, perbaikan-dpp, keputusan-ppk-perubahan, cek-anggaran,
     sp-perbaikan-administrasi, perbaikan-administrasi, usulan-perbaikan-rup]

naskah_dasar_hukum: # `naskah` pada butir `dasar_hukum`
  - [sk-pokja, keputusan-pa]
  - [sk-pejabat-pengadaan]
  - [sk-ppk]

teks_dasar_hukum: # bunyi lama sebuah butir; `berlaku_sejak`-nya tetap
  - >-
    Undang-Undang Nomor 23 Tahun 2014 tentang Pemerintahan Daerah (Lembaran Negara Republik Indonesia Tahun 2014 Nomor 244,
    Tambahan Lembaran Negara Republik Indonesia Nomor 5587) sebagaimana telah beberapa kali diubah
