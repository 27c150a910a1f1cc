# Yang harus dicetak naskah yang disebut tabel SOP, menurut daftar isian hasil telaah peraturan.
# Daftarkan naskah baru menurut dasar hukumnya: daftar yang disalin dari templatnya tidak menguji apa pun.
# Yang berupa teks biasa dalam templat (hal surat, sebutan penerima, tempat tanda tangan) tidak ditulis di sini.
# `@nama` adalah kelompok di bawah; `ppk.@orang` adalah isian kelompok itu pada `ppk`.
kelompok:
  orang: [nama, nip, pangkat, jabatan]
  paket:
    [kode_rup, kode_tender, nama_paket, perangkat_daerah, jenis_pengadaan, metode_pemilihan, sumber_dana,
     tahun_anggaran, kode_rekening, pagu, hps]
  berita-acara: [nomor, tanggal, tempat, sk_pokja.nomor, sk_pokja.tanggal, pokja.nama, pokja.nip, pokja.jabatan]
  surat: [kop.nama, kop.alamat, nomor, tanggal, sifat, lampiran, tembusan]

naskah:
  ba-reviu-dpp:
    ["@berita-acara", "@paket", permohonan_pemilihan.nomor, permohonan_pemilihan.tanggal, ppk.@orang,
     butir_reviu.uraian, butir_reviu.sesuai, butir_reviu.catatan, butir_reviu.tindak_lanjut,
     keputusan.reviu_dokumen_persiapan]
  sk-pokja:
    [dasar_hukum, permohonan_pemilihan.nomor, permohonan_pemilihan.tanggal, pokja.nama, pokja.nip, pokja.sertifikat,
     pokja.jabatan, nama_paket, tugas.uraian, beban_biaya, tanggal, kepala_ukpbj.@orang]
  bapp:
    ["@berita-acara", "@paket", tanya_jawab.peserta, tanya_jawab.pertanyaan, tanya_jawab.jawaban,
     pokok_penjelasan.uraian, fakta.perubahan_dokumen, keputusan.adendum]
  ba-evaluasi:
    ["@berita-acara", "@paket", dasar_hukum, fakta.jumlah_penawaran, penawar.nama, penawar.penawaran.harga,
     penawar.penawaran.harga_terkoreksi, penawar.penawaran.tahap_gugur, penawar.penawaran.gugur,
     penawar.kualifikasi.lulus, penawar.hasil, pemenang.nama, cadangan.nama, kertas_kerja]
  ba-penetapan-pemenang:
    ["@berita-acara", "@paket", pemenang.nama, pemenang.alamat, pemenang.npwp, pemenang.harga, cadangan.nama,
     cadangan.npwp, cadangan.harga, dasar_hukum, ba_evaluasi.nomor, ba_evaluasi.tanggal, keputusan.penetap_pemenang,
     parameter.ambang_pa_umum, parameter.ambang_pa_konsultansi, penetap.@orang]
  bahp:
    ["@berita-acara", "@paket", cadangan.nama, cadangan.npwp, cadangan.harga, dasar_hukum, ringkasan.tahapan,
     ringkasan.tanggal, ringkasan.hasil, penawar.nama, penawar.penawaran.harga, penawar.hasil, penawar.penawaran.gugur,
     pemenang.nama, hal_khusus.uraian]
  laporan-hasil-pemilihan:
    ["@paket", pemenang.nama, pemenang.alamat, pemenang.npwp, pemenang.harga, kronologi.tahapan, kronologi.tanggal,
     sanggah.penyanggah, sanggah.pokok, sanggah.jawaban, berkas_terdahulu.dokumen, berkas_terdahulu.nomor,
     berkas_terdahulu.tanggal]
  tembusan-hasil: ["@surat", ketua_pokja.@orang, laporan_hasil_pemilihan.nomor, laporan_hasil_pemilihan.tanggal]
  ba-klarifikasi-negosiasi:
    ["@berita-acara", "@paket", dasar_hukum, klarifikasi.hal, klarifikasi.penjelasan, klarifikasi.kesimpulan,
     rincian_negosiasi.uraian, rincian_negosiasi.semula, rincian_negosiasi.menjadi, pemenang.penawaran.harga,
     pemenang.penawaran.harga_negosiasi, kesepakatan.uraian, pemenang.wakil.nama]
  ba-evaluasi-kualifikasi:
    ["@berita-acara", "@paket", peserta.nama, persyaratan.uraian, peserta.kualifikasi.lulus,
     peserta.kualifikasi.alasan, peserta.kualifikasi.nilai]
  ba-pembuktian:
    ["@berita-acara", "@paket", peserta_pembuktian.nama, peserta_pembuktian.pembuktian.wakil,
     peserta_pembuktian.pembuktian.dokumen, peserta_pembuktian.pembuktian.sesuai]
  ba-penetapan-kualifikasi:
    ["@berita-acara", "@paket", dasar_hukum, peserta.nama, peserta.kualifikasi.lulus, peserta.kualifikasi.alasan,
     peserta_lulus.nama, fakta.jumlah_lulus, keputusan.kuorum_lulus]
  laporan-prakualifikasi-gagal:
    ["@paket", kronologi.tahapan, kronologi.tanggal, fakta.jumlah_peserta, fakta.jumlah_peserta_perpanjangan,
     fakta.jumlah_lulus, keputusan.kuorum_peserta_perpanjangan, keputusan.kuorum_lulus, usul_tindak_lanjut.uraian]
  adendum:
    ["@berita-acara", "@paket", nomor_adendum, perubahan.semula, perubahan.menjadi, keputusan.persetujuan_adendum,
     keputusan_ppk_perubahan.nomor, keputusan_ppk_perubahan.tanggal, perubahan_jadwal.semula, perubahan_jadwal.menjadi]
  usulan-perubahan: [perubahan.semula, perubahan.menjadi, perubahan.alasan, fakta.perubahan_dokumen]
  penetapan-metode:
    ["@berita-acara", "@paket", dasar_hukum, keputusan.metode_kualifikasi, metode_evaluasi, metode_penyampaian,
     pertimbangan.uraian]
  jadwal-pemilihan:
    [tahapan.tahap, tahapan.mulai, tahapan.selesai, tahapan.jenis_hari, tahapan.keterangan, zona_waktu]
  pengumuman-pemenang:
    [pemenang.nama, pemenang.alamat, pemenang.npwp, pemenang.harga, cadangan.nama, cadangan.npwp, cadangan.harga,
     nama_paket, hps, penawar.nama, penawar.hasil, sanggah_mulai, sanggah_akhir]
  pengumuman-tender:
    [kelompok_kerja, kop.alamat, uraian_singkat, hps, pagu, syarat_peserta.uraian, jadwal.tahapan, jadwal.mulai,
     jadwal.selesai, kantor.laman_spse]
  pengumuman-prakualifikasi:
    [kelompok_kerja, kop.alamat, uraian_singkat, hps, pagu, syarat_kualifikasi.uraian, unduh_mulai, unduh_selesai,
     unggah_mulai, unggah_selesai, kantor.laman_spse]
  pengumuman-kualifikasi:
    [peserta.nama, peserta.kualifikasi.lulus, peserta.kualifikasi.alasan, peserta.pembuktian.sesuai,
     peserta.pembuktian.alasan, sanggah_mulai, sanggah_akhir, jadwal.tahapan, jadwal.mulai]
  permohonan-pemilihan:
    ["@paket", "@surat", ppk.@orang, ppk.sk, dok_persiapan_pengadaan.nomor, dok_persiapan_pengadaan.tanggal, rka_dpa,
     waktu_penggunaan, lampiran_lain.dokumen]
  sppbj:
    ["@paket", "@surat", pejabat_penandatangan_kontrak.@orang, pemenang.nama, pemenang.alamat, pemenang.npwp,
     pemenang.harga, pemenang.penawaran.nomor, pemenang.penawaran.tanggal, jaminan_nilai, jaminan_hari,
     batas_tanda_tangan]
  spmk:
    [kontrak.nomor, kontrak.tanggal, kontrak.nilai, nomor, tanggal, pemenang.nama, pemenang.alamat, kontrak.lingkup,
     kontrak.mulai, kontrak.masa_hari, kontrak.selesai, kontrak.denda, pemenang.wakil.nama]
  spp:
    [kontrak.nomor, kontrak.tanggal, kontrak.nilai, nomor, tanggal, pemenang.nama, kontrak.barang.uraian,
     kontrak.barang.kuantitas, kontrak.barang.satuan, kontrak.barang.spesifikasi, lokasi, kontrak.selesai,
     syarat_kemas, kontrak.denda]
  bast:
    [kontrak.nomor, kontrak.tanggal, kontrak.nilai, pejabat_penandatangan_kontrak.@orang,
     pejabat_penandatangan_kontrak.alamat, nomor, tanggal, pemenang.wakil.nama, pemenang.wakil.jabatan,
     pemenang.alamat, kontrak.perubahan, ba_pemeriksaan_hasil.nomor, ba_pemeriksaan_hasil.tanggal,
     hasil_pekerjaan.uraian, kontrak.barang.uraian, masa_pemeliharaan]
  ba-pemeriksaan-hasil:
    [kontrak.nomor, kontrak.tanggal, kontrak.nilai, nomor, tanggal, hasil_periksa.uraian, hasil_periksa.volume_kontrak,
     hasil_periksa.volume_diterima, hasil_periksa.mutu, hasil_periksa.sesuai, hasil_periksa.cacat,
     keputusan.pemeriksaan_hasil]
  surat-tugas-pendampingan:
    [nomor, tanggal, dasar_hukum, permintaan_pendampingan.nomor, permintaan_pendampingan.tanggal, petugas.nama,
     petugas.nip, petugas.jabatan, tugas.uraian, nama_paket, mulai, selesai]
  surat-tugas-jf:
    [nomor, tanggal, dasar_hukum, surat_permohonan_asistensi.nomor, surat_permohonan_asistensi.tanggal, petugas.nama,
     petugas.nip, petugas.jabatan, tugas.uraian, nama_paket, perangkat_daerah, mulai, selesai]
  checklist-penyedia:
    [pemohon.nama, pemohon.npwp, pemohon.nib, tanggal, keputusan.verifikasi_berkas, verifikator_lpse.@orang, ktp.ada,
     ktp.sesuai_asli, ktp.catatan, npwp.ada, npwp.sesuai_asli, npwp.catatan, tdp_nib.ada, tdp_nib.sesuai_asli,
     tdp_nib.catatan, izin_usaha.ada, izin_usaha.sesuai_asli, izin_usaha.catatan, akta.ada, akta.sesuai_asli,
     akta.catatan]
  tanda-terima-berkas: [nomor, tanggal, pemohon.nama, pemohon.wakil.nama, berkas.uraian, verifikator_lpse.@orang]
  hasil-daftar-hitam:
    [pemohon.nama, pemohon.npwp, tanggal, jam, sumber, keputusan.daftar_hitam, sanksi.nomor_sk, sanksi.mulai,
     sanksi.selesai, tangkapan_layar]
  laporan-pelaksanaan-pemilihan:
    [periode, rekap_metode.nama, rekap_metode.banyak, rekap_jenis.nama, rekap_jenis.banyak, daftar_paket.nama,
     efisiensi, masalah.uraian, keputusan.pengesahan_laporan, salinan.nama, kepala_bagian_pbj.@orang]
  surat-permintaan-data:
    ["@surat", kasubbag_pembinaan.@orang, kepada.nama, periode, data_diminta.uraian, penyampaian, batas_waktu]
  keputusan-reviu-hasil:
    ["@paket", "@surat", pejabat_penandatangan_kontrak.@orang, butir_reviu.uraian, butir_reviu.sesuai,
     keputusan.reviu_hasil_pemilihan, alasan_penolakan.uraian, bukti_dukung.uraian]
  ba-pembahasan-perselisihan:
    ["@berita-acara", "@paket", dasar_hukum, perselisihan.uraian, perselisihan.pendapat_pejabat,
     perselisihan.pendapat_pokja, keputusan.pembahasan_perselisihan, kesepakatan.uraian, penetap.sebutan]
  keputusan-pa: [pertimbangan.uraian, keputusan.keputusan_pa, penetap.@orang]
  surat-info-akun: ["@surat", pengesah.@orang, auditor.nama, user_id, hari_akun, hasil.masa_audit_selesai]
  checklist-berkas-auditor:
    [tanggal, surat_permohonan.ada, surat_permohonan.bentuk, surat_permohonan.catatan, formulir.ada, formulir.bentuk,
     formulir.catatan, surat_tugas.ada, surat_tugas.bentuk, surat_tugas.catatan]
  tanda-terima-surat: [nomor, tanggal, jam, auditor.instansi, berkas.uraian, penerima.nama, penerima.nip]
  laporan-analisa-penyedia:
    ["@paket", metode, sumber.nama, temuan.uraian, fakta.jumlah_pelaku_usaha_memenuhi, rekomendasi.uraian]
  ba-rencana-aksi:
    [tanggal, hadir.nama, rencana_aksi.masalah, rencana_aksi.aksi, rencana_aksi.penanggung_jawab,
     rencana_aksi.batas_waktu]
  register-risiko:
    [risiko.kode, risiko.kejadian, risiko.penyebab, risiko.dampak, risiko.probabilitas, risiko.nilai, risiko.peringkat,
     risiko.pengendalian, risiko.respons]
  laporan-konsolidasi-risiko: [ringkasan, risiko_dieskalasi.kode, risiko_dieskalasi.kejadian, risiko.usul]
  surat-edaran-kinerja:
    ["@surat", pengesah.@orang, kepada.perangkat_daerah, tujuan.uraian, jadwal.kegiatan, jadwal.waktu, kewajiban.uraian]
  undangan-sosialisasi: [hari_acara, waktu, tempat, agenda.uraian, undangan.perangkat_daerah]
  laporan-kinerja: [periode, capaian.indikator, capaian.capaian, analisis.uraian, rekomendasi.uraian, capaian.status]
  dok-persiapan-pengadaan: ["@paket", isi_bundel.dokumen, isi_bundel.nomor, isi_bundel.tanggal]
  hps:
    [rincian.uraian, rincian.volume, rincian.harga_satuan, rincian.jumlah, sumber_data.uraian, keuntungan_overhead,
     ppn, jumlah_seluruhnya, hps, tanggal, batas_akhir]
  laporan-reviu-spek-rab: ["@paket", butir_reviu.uraian, butir_reviu.temuan, butir_reviu.rekomendasi, kesimpulan]
  hasil-periksa-administratif:
    [dokumen_diperiksa.tahap, dokumen_diperiksa.dokumen, dokumen_diperiksa.ada, dokumen_diperiksa.sesuai,
     dokumen_diperiksa.catatan]
  ba-periksa-administratif:
    [kontrak.nomor, kontrak.tanggal, kontrak.nilai, nomor, tanggal, bast.nomor, bast.tanggal,
     hasil_periksa_administratif.nomor, hasil_tahap.uraian, hasil_tahap.hasil, keputusan.pemeriksaan_administratif]

# Yang dalam daftar itu tetapi tidak dibaca templatnya. Hapus dari sini bila templatnya ditambah.
tidak_dibaca:
  laporan-analisa-penyedia: [kode_tender]
  ba-reviu-dpp: [kode_tender]
  permohonan-pemilihan: [kode_tender]
  dok-persiapan-pengadaan: [kode_tender]
  penetapan-metode: [kode_tender]
  laporan-reviu-spek-rab: [hps, kode_tender]

# Daftar itu juga menyebut yang tidak mempunyai isian: kuasa wakil peserta (ba-pembuktian), jumlah pendaftar dan Pasal 51
# ayat (1) (laporan-prakualifikasi-gagal), format laporan selain cara penyampaiannya (surat-permintaan-data), dan hitungan
# 28 hari kerja (hps).
