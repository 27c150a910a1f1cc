# Tempat pertama setiap pemeriksaan yang menahan naskah, menurut contohnya dan tanpa nomor baris.
# Tinjau sebelum menambahkannya: itu harus nilai yang perlu diubah petugas, bukan catatan yang menjadi palsu bila diubah
# (harga atau tanggal penawaran yang masuk, masa sanksi). Bila bukan, tulis `perbaiki` pada pemeriksaannya.
tempat:
  ada-sanggah-tidak-cocok: [fakta.ada_sanggah]
  adendum-berbeda-dari-usulan: [isian.adendum.perubahan.menjadi]
  adendum-bukan-butir-kontrak: [isian.adendum-kontrak.volume]
  adendum-di-atas-pagu: [isian.adendum-kontrak.nilai_baru]
  adendum-di-atas-sepuluh-persen: [isian.adendum-kontrak.nilai_baru]
  adendum-hanya-teks: [isian.adendum-kontrak.rekening_baru.nomor]
  adendum-kosong-atau-bertentangan: [isian.adendum-kontrak.nilai_baru]
  adendum-mengubah-persaingan: [isian.adendum-kontrak.perubahan.hal]
  adendum-setelah-kontrak-berakhir: [isian.adendum-kontrak]
  adendum-terlalu-dekat-batas-akhir: [isian.jadwal-pemilihan.tahapan]
  adendum-yang-ditolak-ppk: [isian.adendum]
  aset-melebihi-yang-diterima: [isian.penyerahan-ke-pa.nilai_perolehan]
  barang-kontrak-tidak-sejumlah-nilai: [isian.kontrak.barang]
  batas-penawaran-tidak-terbaca: [isian.adendum.perubahan_jadwal.menjadi]
  batas-perbaikan-sebelum-pemeriksaan: [isian.ba-pemeriksaan-hasil.batas_perbaikan]
  batas-waktu-sebelum-naskahnya: [isian.ba-keadaan-kahar.berakhir, isian.pengumuman-pemenang.sanggah_mulai]
  berperingkat-di-bawah-ambang: [penyedia.penawaran.gugur]
  bobot-teknis-di-luar-ketentuan: [isian.penetapan-metode.bobot_teknis]
  daftar-hitam-dibantah: [fakta.masuk_daftar_hitam]
  denda-bukan-satu-permil: [isian.kontrak.denda]
  denda-salah-hitung: [isian.perhitungan-denda.hari]
  diterima-sesudah-gagal: [isian.ba-pemeriksaan-termin.kemajuan, isian.bast]
  dua-penawar-satu-npwp: [penyedia.npwp]
  dua-penawar-satu-wakil: [penyedia.wakil.nama]
  evaluasi-sebelum-pembukaan: [isian.ba-evaluasi.tanggal]
  gugur-karena-jaminan-penawaran: [penyedia.penawaran.gugur]
  gugur-tetapi-berperingkat: [penyedia.penawaran.peringkat]
  harga-dibuka-sebelum-diumumkan: [isian.ba-pembukaan-penawaran.tanggal]
  harga-dibuka-sebelum-lulus-teknis: [penyedia.penawaran.harga]
  harga-pemenang-di-atas-pagu: [penyedia.penawaran.harga_negosiasi]
  hasil-administratif-tidak-cocok: [isian.hasil-periksa-administratif.dokumen_diperiksa.ada]
  hasil-langsung-tidak-cocok: [fakta.hasil_penawaran]
  hasil-pemeriksaan-tidak-cocok: [isian.ba-pemeriksaan-hasil.hasil_periksa.sesuai]
  hasil-pemilihan-dibantah-naskah-lain: [isian.ba-tender-gagal]
  hasil-peserta-bertentangan: [penyedia.pembuktian.sesuai, penyedia.penawaran]
  hasil-reviu-dokumen-tidak-cocok: [isian.ba-reviu-dpp.butir_reviu.sesuai]
  hasil-reviu-pemilihan-tidak-cocok: [isian.keputusan-reviu-hasil.butir_reviu.sesuai]
  hasil-sanggah-tidak-cocok: [fakta.sanggah_diterima]
  hps-baris-perkalian: [isian.hps.rincian.jumlah]
  hps-jumlah-seluruhnya: [paket.hps]
  hps-kedaluwarsa: [isian.hps.tanggal]
  hps-melebihi-pagu: [paket.hps]
  hps-ppn-lebih: [isian.hps.ppn]
  hps-sebelum-persetujuan-rab:
    - isian.adendum.tanggal
    - isian.ba-penetapan-pemenang.tanggal
    - isian.ba-reviu-dpp.tanggal
    - isian.bahp.tanggal
    - isian.bast.tanggal
    - isian.dok-persiapan-pengadaan.tanggal
    - isian.hasil-periksa-administratif.tanggal
    - isian.hps
    - isian.hps.tanggal
    - isian.kontrak.tanggal
    - isian.penetapan-metode.tanggal
    - isian.pengumuman-kualifikasi.tanggal
    - isian.pengumuman-pemenang.tanggal
    - isian.pengumuman-tender.tanggal
    - isian.spk.tanggal
    - isian.spp.tanggal
    - isian.sppbj.tanggal
  jadwal-pengumuman-berbeda: [isian.pengumuman-tender.jadwal.mulai]
  jadwal-terbalik: [isian.jadwal-pemilihan.tahapan.mulai]
  jaminan-berakhir-sebelum-kontrak: [isian.adendum-kontrak.jaminan_baru, isian.kontrak.jaminan.selesai]
  jaminan-lebih-pendek-dari-kontrak: [isian.sppbj.jaminan_hari]
  jaminan-pada-konsultansi: [isian.sppbj.jaminan_nilai]
  jaminan-pelaksanaan-kurang: [isian.sppbj.jaminan_nilai]
  jaminan-pelaksanaan-tidak-diminta: [isian.sppbj.jaminan_nilai]
  jaminan-pesanan-kurang: [isian.surat-pesanan.jaminan_nilai]
  jaminan-sanggah-banding-bukan-satu-persen: [isian.jawaban-sanggah-banding.jaminan_nilai]
  jaminan-tidak-benar: [isian.kontrak.jaminan]
  jumlah-datang-tak-terhitung: [isian.bast-pembelian.rincian.volume]
  jumlah-lulus-tidak-cocok: [fakta.jumlah_lulus]
  jumlah-penawaran-tidak-cocok: [fakta.jumlah_penawaran]
  jumlah-peserta-tidak-cocok: [fakta.jumlah_peserta]
  kemajuan-turun: [isian.ba-pemeriksaan-termin.pekerjaan.kini]
  kesimpulan-sanggah-tidak-cocok: [isian.jawaban-sanggah.benar]
  kontrak-lewat-batas-tanda-tangan: [isian.sppbj.batas_tanda_tangan]
  kontrak-melewati-tahun-anggaran: [isian.kontrak.selesai]
  kontrak-tanpa-anggaran: [isian.kontrak.tanggal]
  kuantitas-kontrak-bukan-hps: [isian.kontrak.barang.kuantitas]
  kuitansi-bukan-nilai-pesanan: [isian.kuitansi.jumlah_pembayaran]
  laporan-hasil-sebelum-sanggah-selesai: [isian.laporan-hasil-pemilihan.tanggal]
  lulus-tanpa-peringkat: [penyedia.penawaran.peringkat]
  masa-kontrak-tidak-cocok: [isian.kontrak.selesai]
  masa-pemeliharaan-berbeda: [isian.bast-pertama.pemeliharaan_selesai]
  masa-pemeliharaan-kurang: [isian.kontrak.pemeliharaan_hari]
  masa-sanggah-berakhir-hari-libur: [isian.pengumuman-pemenang.sanggah_akhir]
  masa-sanggah-kualifikasi-kurang: [isian.pengumuman-kualifikasi.sanggah_akhir]
  masa-sanggah-kurang: [isian.pengumuman-pemenang.sanggah_akhir]
  metode-bukan-untuk-jenis-ini: [paket.metode_pemilihan]
  metode-evaluasi-bukan-untuk-jenis-ini: [isian.penetapan-metode.metode_evaluasi]
  metode-lain-dari-yang-dijalani: [paket.metode]
  metode-paket-tidak-cocok-dengan-penetapan: [paket.metode_pemilihan]
  metode-penyampaian-tidak-cocok: [isian.penetapan-metode.metode_penyampaian]
  mulai-kerja-sebelum-kontrak: [isian.kontrak.mulai]
  negosiasi-konsultansi-sebelum-sanggah-selesai: [isian.ba-klarifikasi-negosiasi.tanggal]
  negosiasi-menaikkan-harga: [penyedia.penawaran.harga_negosiasi]
  negosiasi-tanpa-rincian: [isian.ba-klarifikasi-negosiasi.alasan_tanpa_negosiasi]
  nilai-akhir-tidak-sesuai-rumus: [penyedia.penawaran.nilai_akhir]
  nilai-jaminan-kurang: [isian.kontrak.jaminan.nilai]
  nilai-kinerja-salah-hitung: [isian.penilaian-kinerja-penyedia.aspek, isian.penilaian-kinerja-penyedia.aspek.nilai]
  nilai-kontrak-bukan-hasil-pemilihan: [isian.kontrak.nilai]
  nomor-ganda: [isian.ba-pembayaran.nomor, isian.keputusan-reviu-hasil.nomor]
  pajak-tidak-wajar: [isian.kuitansi.pph]
  pejabat-menjadi-wakil-penyedia: [pejabat.pokja.nama]
  pembayaran-melebihi-kemajuan: [isian.ba-pembayaran.kemajuan, isian.ba-pembayaran.persen]
  pembayaran-melebihi-kontrak: [isian.ba-pembayaran.bruto]
  pembayaran-melebihi-yang-diterima: [isian.ba-pembayaran.bruto]
  pembayaran-salah-hitung: [isian.ba-pembayaran.diterima, isian.ba-pembayaran.retensi]
  pembayaran-sebelum-tahun-anggaran: [isian.kuitansi.tanggal]
  pembayaran-sesudah-tahun-anggaran: [isian.kuitansi.tahun_beban]
  pembayaran-sudah-ditutup: [isian.ba-uang-muka.nilai]
  pembayaran-tanpa-denda: [isian.ba-pembayaran.denda]
  pembayaran-terakhir-sebelum-serah-terima: [isian.ba-pembayaran.tanggal]
  pembukaan-sebelum-batas-akhir: [isian.ba-evaluasi.tanggal_pembukaan]
  pemenang-dalam-daftar-hitam: [penyedia.keluar.tanggal]
  pemenang-keluar: [isian.kontrak.tanggal, isian.sppbj, penyedia.keluar.tanggal]
  pemeriksa-hasil-merangkap: [pejabat.pjphp_pphp.nip]
  pemeriksaan-sebelum-permohonan: [isian.ba-pemeriksaan-hasil.tanggal]
  pemutusan-tanpa-tiga-peringatan: [isian.surat-peringatan]
  pemutusan-terlalu-cepat: [isian.pemutusan-kontrak.tanggal]
  penawar-tidak-lulus-kualifikasi: [penyedia.penawaran]
  penawaran-di-atas-hps: [penyedia.penawaran.gugur]
  penawaran-sebelum-undangan: [penyedia.penawaran]
  penawaran-setelah-batas-akhir: [penyedia.penawaran.gugur]
  pencairan-jaminan-berlebih: [isian.surat-jaminan.nilai_pencairan]
  pengadaan-langsung-di-atas-batas: [paket.metode, paket.metode_pemilihan]
  pengumuman-prakualifikasi-kurang-lama: [isian.pengumuman-prakualifikasi.unduh_selesai]
  pengumuman-tender-kurang-lama: [isian.jadwal-pemilihan.tahapan]
  penyanggah-bukan-penawar: [isian.jawaban-sanggah.penyanggah]
  peringkat-bukan-urutan-harga: [penyedia.penawaran.peringkat]
  peringkat-bukan-urutan-nilai-akhir: [penyedia.penawaran.peringkat]
  peringkat-bukan-urutan-nilai-teknis: [penyedia.penawaran.peringkat]
  peringkat-tidak-berurutan: [penyedia.penawaran.peringkat]
  pesanan-di-atas-batas-kuitansi: [isian.nota-pesanan.nilai]
  pesanan-kepada-daftar-hitam: [penyedia.nama]
  pesanan-melebihi-anggaran: [isian.nota-pesanan.nilai]
  pesanan-salah-jumlah: [isian.nota-pesanan.nilai]
  pesanan-salah-kali: [isian.nota-pesanan.rincian.jumlah]
  pesanan-tanpa-jaminan: [isian.surat-pesanan.jaminan_nilai]
  peserta-dalam-daftar-hitam-tidak-gugur: [penyedia.penawaran.gugur]
  pokja-membeli-langsung: [isian.surat-pesanan.pelaksana]
  pokja-tidak-gasal: [pejabat.pokja]
  ppk-anggota-pokja: [pejabat.pokja.nip]
  rekap-paket-di-atas-hps: [isian.laporan-pelaksanaan-pemilihan.daftar_paket.hasil]
  rencana-uang-muka-tidak-sejumlah: [isian.ba-uang-muka.rencana]
  retensi-bukan-lima-persen: [isian.kontrak.retensi_persen]
  retensi-dibayar-tanpa-jaminan: [isian.ba-pembayaran.tanggal]
  rincian-negosiasi-tidak-cocok: [isian.ba-klarifikasi-negosiasi.rincian_negosiasi]
  rujukan-hps-dalam-bundel-berbeda: [isian.dok-persiapan-pengadaan.isi_bundel.nomor]
  rujukan-pemeriksaan-terdahulu-berbeda: [isian.ba-pemeriksaan-hasil.pemeriksaan_terdahulu]
  sanggah-banding-bukan-konstruksi: [isian.jawaban-sanggah-banding]
  sanggah-benar-tetapi-sppbj-terbit: [isian.ba-evaluasi]
  sanggah-di-luar-masa-sanggah: [isian.jawaban-sanggah]
  satu-nip-dua-nama: [pejabat.pokja.nip]
  serah-terima-akhir-terlalu-cepat: [isian.bast-akhir.perbaikan.selesai, isian.bast-akhir.tanggal]
  serah-terima-diajukan-sebelum-kontrak: [isian.ba-pemeriksaan-hasil.permohonan_tanggal]
  spk-di-atas-batas: [isian.spk]
  sppbj-dalam-masa-sanggah: [isian.sppbj.tanggal]
  sppbj-sebelum-jawaban-sanggah: [isian.sppbj.tanggal]
  surat-dirujuk-lebih-baru: [isian.ba-pembayaran.tanggal]
  surat-keputusan-berbeda-dengan-jawaban: [fakta.ppk_setuju_perubahan]
  surat-pesanan-melebihi-anggaran: [isian.kontrak.nilai]
  swakelola-biaya-melampaui: [isian.kak-swakelola.jumlah_rab]
  swakelola-jumlah-tidak-cocok: [isian.kak-swakelola.jumlah_rab]
  swakelola-persen-tidak-cocok: [fakta.swakelola_selesai]
  swakelola-tanggal-tidak-urut: [isian.kak-swakelola.selesai]
  swakelola-tenaga-ahli-melampaui: [isian.kak-swakelola.tenaga_ahli]
  tahun-anggaran-berbeda: [paket.sumber_dana]
  tender-berjalan-selama-sanggah-banding: [isian.laporan-hasil-pemilihan.tanggal]
  tender-cepat-bukan-harga-terendah: [penyedia.penawaran.peringkat, penyedia.penawaran.tahap_gugur]
  tender-cepat-penawaran-terlalu-lama: [isian.undangan-tender-cepat.batas_akhir]
  tender-cepat-seharusnya-gagal: [paket.metode]
  tender-cepat-tanggal-tidak-urut: [penyedia.penawaran.gugur]
  tender-cepat-tidak-lulus-verifikasi: [penyedia.pembuktian.sesuai]
  tender-cepat-waktu-tidak-sesuai: [isian.pengumuman-pemenang.tanggal]
  termin-bukan-seratus-persen: [isian.kontrak.termin]
  tidak-dievaluasi-tetapi-menentukan: [penyedia.penawaran.dievaluasi]
  tkdn-di-atas-seratus-persen: [isian.surat-pesanan.produk.tkdn]
  uang-muka-di-atas-batas: [isian.kontrak.uang_muka_persen]
  uang-muka-di-bawah-batas: [isian.kontrak.uang_muka_persen]
  uang-muka-tanpa-jaminan: [isian.kontrak.jaminan]
  urutan-pemilihan-langsung: [isian.undangan-langsung.batas_penawaran]
  volume-kurang-tetapi-sesuai: [isian.ba-pemeriksaan-hasil.hasil_periksa.sesuai]
  volume-serah-terima-berbeda: [isian.bast.hasil_pekerjaan.volume]

# Kasus yang gagal, bagi pemeriksaan yang contohnya tidak ada, atau hanya bertanya, dalam contoh.yaml. Bentuknya sama.
contoh:
  - {pemeriksaan: nilai-kontrak-bukan-hasil-pemilihan, kasus: barang, ubah: {isian.kontrak.nilai: 2300000000}}
  - {pemeriksaan: metode-lain-dari-yang-dijalani, kasus: konsultansi, ubah: {paket.metode: seleksi, paket.metode_pemilihan: Penunjukan Langsung}}
  - {pemeriksaan: pengadaan-langsung-di-atas-batas, kasus: spk-lengkap-barang, ubah: {paket.hps: 300000000}}
  - {pemeriksaan: pembayaran-sesudah-tahun-anggaran, kasus: pembelian-lengkap-kuitansi, ubah: {isian.kuitansi.tanggal: 2027-01-05, isian.kuitansi.tahun_beban: 2026}}
  - pemeriksaan: adendum-bukan-butir-kontrak
    kasus: spk-lengkap-barang
    ubah: {isian.adendum-kontrak: {sebab: kondisi lapangan, volume: [{uraian: Kursi tunggu empat dudukan, satuan: unit, semula: 20, menjadi: 22, harga_satuan: 3219000}]}}
  - {pemeriksaan: negosiasi-konsultansi-sebelum-sanggah-selesai, kasus: konsultansi, ubah: {regulasi: berlaku}}
  - {pemeriksaan: pesanan-salah-jumlah, kasus: pembelian-lengkap-kuitansi, ubah: {isian.nota-pesanan.nilai: 20000000}}
  - {pemeriksaan: pesanan-salah-kali, kasus: pembelian-lengkap-kuitansi, ubah: {'isian.nota-pesanan.rincian[1].jumlah': 20000000}}
  - {pemeriksaan: pesanan-melebihi-anggaran, kasus: pembelian-lengkap-kuitansi, ubah: {paket.pagu: 20000000}}
  - {pemeriksaan: pesanan-di-atas-batas-kuitansi, kasus: pembelian-lengkap-kuitansi, ubah: {isian.nota-pesanan.nilai: 60000000}}
  - {pemeriksaan: jumlah-datang-tak-terhitung, kasus: pembelian-lengkap-kuitansi, ubah: {isian.bast-pembelian.rincian: [{volume: "-3"}]}}
  - {pemeriksaan: kuitansi-bukan-nilai-pesanan, kasus: pembelian-lengkap-kuitansi, ubah: {isian.kuitansi.jumlah_pembayaran: 24000000}}
  - pemeriksaan: pesanan-kepada-daftar-hitam
    kasus: pembelian-lengkap-kuitansi
    ubah: {daftar_hitam: [{nama: CV Contoh Mebel, npwp: 00.222.333.4-735.000, mulai: 2026-01-01, selesai: 2026-12-31}]}
  - {pemeriksaan: hasil-langsung-tidak-cocok, kasus: spk-lengkap-barang, ubah: {'penyedia[1].penawaran.gugur': Tidak sesuai spesifikasi}}
  - {pemeriksaan: urutan-pemilihan-langsung, kasus: spk-lengkap-barang, ubah: {isian.undangan-langsung.tanggal: 2026-10-08, isian.undangan-langsung.batas_penawaran: 2026-10-07}}
  - {pemeriksaan: penawaran-sebelum-undangan, kasus: spk-lengkap-barang, ubah: {isian.undangan-langsung.tanggal: 2026-10-13}}
  - {pemeriksaan: surat-pesanan-melebihi-anggaran, kasus: katalog-lengkap-berjaminan, ubah: {paket.pagu: 300000000}}
  - {pemeriksaan: tkdn-di-atas-seratus-persen, kasus: katalog-lengkap-berjaminan, ubah: {'isian.surat-pesanan.produk[1].tkdn': 120}}
  - {pemeriksaan: pesanan-tanpa-jaminan, kasus: katalog-lengkap-berjaminan, hapus: [isian.kontrak.jaminan]}
  - {pemeriksaan: jaminan-pesanan-kurang, kasus: katalog-lengkap-berjaminan, ubah: {'isian.kontrak.jaminan[1].nilai': 1000000}}
  - {pemeriksaan: pokja-membeli-langsung, kasus: katalog-oleh-pokja, ubah: {isian.surat-pesanan.cara_pembelian: pembelian langsung}}
  - pemeriksaan: tender-cepat-bukan-harga-terendah
    kasus: tender-cepat-lengkap
    ubah: {'penyedia[1].penawaran': {harga: 488400000, peringkat: 2}, 'penyedia[2].penawaran.peringkat': 1}
    hapus: ['penyedia[1].pembuktian']
  - {pemeriksaan: tender-cepat-bukan-harga-terendah, kasus: tender-cepat-lengkap, ubah: {'penyedia[1].penawaran.tahap_gugur': teknis}}
  - {pemeriksaan: tender-cepat-tidak-lulus-verifikasi, kasus: tender-cepat-lengkap, hapus: ['penyedia[2].pembuktian']}
  - {pemeriksaan: tender-cepat-tanggal-tidak-urut, kasus: tender-cepat-lengkap, ubah: {isian.undangan-tender-cepat.batas_akhir: 2026-10-21}}
  - {pemeriksaan: tender-cepat-waktu-tidak-sesuai, kasus: tender-cepat-lengkap, ubah: {isian.undangan-tender-cepat.tanggal: 2026-10-21, isian.pengumuman-pemenang.tanggal: 2026-10-22}}
  - {pemeriksaan: tender-cepat-penawaran-terlalu-lama, kasus: tender-cepat-lengkap, ubah: {paket.jenis: konstruksi, isian.undangan-tender-cepat.batas_akhir: 2026-11-02}}
  - {pemeriksaan: swakelola-tenaga-ahli-melampaui, kasus: swakelola-tipe-i-lengkap, ubah: {fakta.tipe_swakelola: ii}}
  - {pemeriksaan: swakelola-biaya-melampaui, kasus: swakelola-tipe-i-lengkap, ubah: {paket.pagu: 30000000}}
  - {pemeriksaan: swakelola-jumlah-tidak-cocok, kasus: swakelola-tipe-i-lengkap, ubah: {isian.kak-swakelola.jumlah_rab: 40000000}}
  - {pemeriksaan: swakelola-persen-tidak-cocok, kasus: swakelola-tipe-i-lengkap, ubah: {'isian.laporan-swakelola[1].kemajuan': 90}}
  - {pemeriksaan: swakelola-tanggal-tidak-urut, kasus: swakelola-tipe-i-lengkap, ubah: {isian.kak-swakelola.selesai: 2026-10-12}}
