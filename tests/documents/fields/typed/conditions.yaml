# Samples in which the condition of a field holds. `set` edits the sample; rows count from 0.
- places: [isian.undangan-langsung.*_kualifikasi]
  sample: penunjukan-dengan-prakualifikasi
- places: [isian.surat-pesanan.penetapan_pa*]
  sample: katalog-ditetapkan-pa
- places: [isian.surat-pesanan.produk.alasan_impor]
  sample: katalog-lengkap-tanpa-hps
  set: {isian.surat-pesanan.produk.0.asal: impor}
- places: [isian.justifikasi-penunjukan.kontrak_sebelumnya*]
  sample: penunjukan-tanpa-calon-lain
- places: [isian.ba-penetapan-pemenang.alasan_penolakan]
  sample: pa-menolak-ditender-ulang
- places: [isian.ba-penetapan-pemenang.batas_jawaban_pa]
  sample: pa-tidak-menjawab-berarti-setuju
- places: [isian.ba-evaluasi-kualifikasi.akhir_perpanjangan]
  sample: kuorum-empat-setelah-perpanjangan
- places: [isian.laporan-prakualifikasi-gagal.akhir_perpanjangan]
  sample: gagal-dua-peserta-setelah-perpanjangan
- places: [isian.kuitansi.alasan_pajak]
  sample: pembelian-lengkap-kuitansi
  set: {isian.kuitansi.pph_persen: 7}
- places: [isian.ba-pembayaran.alasan_pajak, isian.ba-uang-muka.alasan_pajak]
  sample: kontrak-sampai-pembayaran
  set: {isian.ba-pembayaran.0.pph_persen: 7, isian.ba-uang-muka.0.pph_persen: 7}
- places: [isian.kontrak-swakelola.persetujuan_tahun_jamak]
  sample: swakelola-tipe-iii-lengkap
  set: {paket.tahun_jamak: true}
- places:
    - isian.kontrak.persetujuan_tahun_jamak
    - isian.kontrak.umur_konstruksi_tahun
    - isian.kontrak.sskk.*
    - isian.kontrak.urutan_dokumen.*
  sample: cases/kontrak
  set: {paket.tahun_jamak: true}
- places: [isian.kontrak.cacat_mutu_bulan]
  sample: cases/kontrak-barang
- places: [isian.kontrak.e_purchasing]
  sample: tender-yang-diketik
- places: [isian.kontrak.edisi_syarat]
  sample: kontrak-diputus
- places: [isian.ba-pemeriksaan-termin.pekerjaan.bobot]
  sample: kontrak-diputus
  set:
    isian.ba-pemeriksaan-termin.0.pekerjaan: [{uraian: Galian, bobot: 40, kini: 50}, {uraian: Beton, bobot: 60, kini: 10}]
- places: [isian.ba-pemeriksaan-bersama.pengukuran.*]
  sample: pengadaan-lengkap-jalan
  set: {isian.ba-pemeriksaan-bersama.0.pengukuran.0.lapangan: 7}
- places: [isian.belanja.imbalan_jasa]
  sample: fields/pembayaran/01e-upah-dan-jasa
  set: {isian.belanja.jenis: tenaga kerja dengan imbalan jasa}
- places: [isian.pengulangan.putaran.*]
  sample: cases/tender
  set: {isian.pengulangan.putaran: [{langkah: evaluasi ulang, sebab: salah evaluasi}]}
- places: [isian.jadwal.penjelasan]
  sample: tender-yang-diketik
  set: {isian.jadwal: {}}
- places: [isian.pengumuman-tender.pukul]
  sample: cases/proses-undangan-seleksi
  set: {isian.pengumuman-tender.jadwal.0.waktu: null}
- places: [isian.persetujuan-spek-rab.alasan]
  sample: spek-ditolak-dua-kali
  set: {isian.persetujuan-spek-rab: [{diminta: true}]}
- places: [isian.kontrak.jaminan.sifat]
  sample: kontrak-diputus
  set:
    isian.kontrak.jaminan.1:
      {jenis: pelaksanaan, penerbit: Bank Contoh, nomor: JP-2, nilai: 7000000, mulai: 2020-06-15, selesai: 2020-10-21, sifat: tambahan}
- places: [isian.jadwal.diubah.*]
  sample: cases/tender
  set: {isian: {jadwal: {diubah: [{baris: tender-seleksi/7, selesai: 2020-05-20}]}}}
- places: [penyedia.nib]
  sample: cases/penyedia
- places: [penyedia.email]
  sample: cases/tender
  set: {penyedia.0.email: sama@contoh.invalid, penyedia.1.email: sama@contoh.invalid}
- places: [penyedia.skala, penyedia.sertifikat_konstruksi]
  sample: kontrak-sampai-pembayaran
- places: [penyedia.keluar.*]
  sample: cases/kontrak
  set: {penyedia.0.keluar: {tanggal: 2020-05-01, sebab: mengundurkan diri}}
- places: [paket.alamat_perangkat_daerah]
  sample: cases/kontrak
  set: {paket.perangkat_daerah: Dinas Tanpa Profil}
- places: [penyedia.penawaran.nilai_harga]
  sample: seleksi-yang-diketik
- places: [penyedia.sertifikat_konstruksi, penyedia.rekening.*]
  sample: pengadaan-lengkap-jalan
  set:
    isian.kontrak.rekening: null
    isian.kontrak.pph_persen: null
    penyedia.0.rekening: {bank: Bank Contoh, nomor: "123"}
