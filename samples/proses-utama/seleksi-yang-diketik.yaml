# Yang tinggal diketik dari pengadaan-lengkap-konsultansi.yaml: hari dari jadwal, nomor dari register, pejabat dan kata-kata lazim dari
# profil kantor, dan yang sudah ada di naskah lain. Setiap hasil reviu dan pemeriksaan diketik.
kasus: seleksi-yang-diketik
sop: proses-utama
regulasi: perbup-balangan-21-2020
tanggal: 2020-06-02

paket:
  kode_rup: "25100008"
  kode_tender: "7100008"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  konsultansi_konstruksi: ya
  pagu: 12000000000
  hps: 11500000000
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.26.05.5.2.3
  lokasi: RSUD, Jalan Contoh Nomor 5, Paringin
  kelompok_kerja: Kelompok Kerja Pemilihan 2

penyedia:
  - nama: PT Contoh Satu Konsultan
    npwp: "00.111.222.3-735.000"
    alamat: Jalan Contoh Nomor 11, Banjarmasin
    wakil: {nama: Nama Wakil Satu, jabatan: Direktur Utama}
    kualifikasi: {lulus: ya, nilai: "91,50"}
    pembuktian: {sesuai: ya}
    penawaran: {nomor: 011/PEN/CSK/VII/2020, tanggal: 2020-07-24, harga: 11180000000, harga_negosiasi: 11100000000, nilai_teknis: "88,40", memenuhi: ya}
    pkp: true
  - nama: PT Contoh Dua Konsultan
    npwp: "00.222.333.4-735.000"
    alamat: Jalan Contoh Nomor 12, Banjarbaru
    wakil: {nama: Nama Wakil Dua}
    kualifikasi: {lulus: ya, nilai: "87,25"}
    pembuktian: {sesuai: ya}
    penawaran: {nomor: 27/CDK/VII/2020, tanggal: 2020-07-23, harga: 10950000000, nilai_teknis: "84,10", memenuhi: ya}
  - nama: PT Contoh Tiga Konsultan
    npwp: "00.333.444.5-735.000"
    alamat: Jalan Contoh Nomor 13, Banjarmasin
    kualifikasi: {lulus: ya, nilai: "82,00"}
    pembuktian:
      wakil: Nama Kuasa Tiga
      dokumen: Akta pendirian, izin usaha, kontrak pengalaman sejenis, dan surat kuasa
      sesuai: ya
    penawaran: {nomor: 104/CTK-PEN/2020, tanggal: 2020-07-24, harga: 11320000000, nilai_teknis: "81,75", memenuhi: ya}
  - nama: PT Contoh Empat Konsultan
    npwp: "00.444.555.6-735.000"
    kualifikasi: {lulus: tidak, nilai: "58,00", alasan: Nilai pengalaman sejenis di bawah ambang batas}

fakta:
  perlu_asistensi: ya
  spek_rab_disetujui: ya
  perlu_pendampingan: ya
  dokumen_lengkap: [tidak, ya]
  metode_kualifikasi: prakualifikasi
  jumlah_peserta: 4
  jumlah_lulus: 3
  perubahan_dokumen: [kak-spesifikasi, rancangan-kontrak]
  ppk_setuju_perubahan: ya
  jumlah_penawaran: 3
  ada_sanggah: tidak
  hasil_disetujui: ya
  anggaran_tersedia: ya
  hasil_sesuai: ya
  administrasi_sesuai: ya

isian:
  jadwal: {pengumuman: 2020-06-22}
  surat-permohonan-asistensi: {nomor: 600/151/PPK-Dinkes/IV/2020}
  laporan-reviu-spek-rab:
    nilai_rab: 11600000000
    dibantu_jf: ya
    butir_reviu:
      - {sesuai: ya}
      - sesuai: tidak
        temuan: Ahli geoteknik belum diperlukan pada tahap perencanaan
        rekomendasi: Ahli geoteknik dikeluarkan dari susunan tenaga ahli
      - {sesuai: ya}
    kesimpulan: Kerangka acuan kerja dan RAB sesuai dengan kebutuhan dan pagu anggaran setelah rekomendasi di atas dilaksanakan.
  persetujuan-spek-rab: {nomor: 600/197/Dinkes/V/2020}
  permintaan-pendampingan: {nomor: 600/199/PPK-Dinkes/V/2020}
  hps:
    sumber_data:
      - {uraian: pedoman standar minimal biaya langsung personel jasa konsultansi Tahun 2020}
      - {uraian: informasi harga pasar setempat untuk biaya langsung nonpersonel}
    rincian:
      - {volume: 120 orang bulan, harga_satuan: 62500000}
      - {volume: 90 orang bulan, harga_satuan: 16000000}
      - {volume: 1 paket, harga_satuan: 1514600000}
  dok-persiapan-pengadaan:
    - isi_bundel: [{nomor: 600/207/PPK-Dinkes/VI/2020}, {}, {nomor: 600/209/PPK-Dinkes/VI/2020}]
    - {}
  permohonan-pemilihan:
    rka_dpa: DPA Dinas Kesehatan Nomor 900/12/DPA/2020 tanggal 2 Januari 2020
    waktu_penggunaan: rancangan diperlukan pada bulan Desember 2020 untuk pembangunan Tahun Anggaran 2021
  ba-reviu-dpp:
    - butir_reviu:
        - {sesuai: tidak, catatan: Uraian tenaga ahli belum memuat masa penugasan, tindak_lanjut: Dilengkapi PPK}
        - {sesuai: ya}
        - {sesuai: ya}
    - butir_reviu: [{sesuai: ya}, {sesuai: ya}, {sesuai: ya}]
  penetapan-metode:
    metode_evaluasi: Kualitas dan biaya
    ambang_teknis: 70
  dok-pemilihan: {nomor: 027/66/DOKPIL/PBJ/VI/2020}
  pengumuman-prakualifikasi:
    uraian_singkat: Penyusunan rancangan, gambar rinci, dan rencana anggaran biaya Gedung RSUD beserta dokumen pendukungnya.
    syarat_kualifikasi:
      - {uraian: memiliki izin usaha jasa konsultansi bidang perencanaan arsitektur}
      - {uraian: berpengalaman melaksanakan pekerjaan sejenis dalam sepuluh tahun terakhir}
      - {uraian: tidak masuk dalam daftar hitam}
  ba-evaluasi-kualifikasi:
    persyaratan:
      - {uraian: izin usaha jasa konsultansi bidang perencanaan arsitektur}
      - {uraian: pengalaman pekerjaan sejenis dalam sepuluh tahun terakhir}
  bapp:
    tanya_jawab:
      - peserta: PT Contoh Dua Konsultan
        pertanyaan: Apakah masa penugasan ahli struktur dapat disesuaikan dengan jadwal pelaksanaan?
        jawaban: Dapat, dituangkan dalam adendum setelah disetujui PPK.
  usulan-perubahan:
    perubahan:
      - bagian: Kerangka acuan kerja, tenaga ahli
        semula: Ahli struktur 2 orang bulan
        menjadi: Ahli struktur 3 orang bulan
        alasan: Masa penugasan ahli struktur tidak cukup untuk jadwal pelaksanaan
      - bagian: Rancangan kontrak, cara pembayaran
        semula: Pembayaran dalam dua termin
        menjadi: Pembayaran sekaligus
        alasan: Rancangan baru dapat dimanfaatkan setelah laporan akhir diterima
  keputusan-ppk-perubahan: {nomor: 600/251/PPK-Dinkes/VII/2020}
  ba-pembukaan-penawaran: [{}, {waktu: 09.00 WITA}]
  pengumuman-hasil-teknis: {tanggal: 2020-08-11, pembukaan_harga: 2020-08-12, waktu: 09.00 WITA}
  ba-klarifikasi-negosiasi:
    tanggal: 2020-08-14 # menurut urutan Perbup; tanpa ini negosiasi diusulkan sesudah masa sanggah
    klarifikasi:
      - hal: Masa penugasan ahli struktur
        penjelasan: Ahli struktur ditugaskan tiga bulan penuh sesuai dengan adendum
        kesimpulan: Sesuai dengan kerangka acuan kerja
    rincian_negosiasi:
      - {semula: 9680000000, menjadi: 9625000000}
      - {semula: 1500000000, menjadi: 1475000000}
  bahp: {hal_khusus: []}
  keputusan-reviu-hasil:
    butir_reviu: [{sesuai: ya}, {sesuai: ya}, {sesuai: ya}]
  kontrak:
    lingkup: penyusunan rancangan, gambar rinci, dan rencana anggaran biaya Gedung RSUD
    masa_hari: 90
  ba-pemeriksaan-hasil:
    permohonan_nomor: 061/CSK/XI/2020
    permohonan_tanggal: 2020-12-02
    hasil_periksa:
      - uraian: Laporan pendahuluan, laporan antara, dan laporan akhir
        volume_kontrak: masing-masing 5 eksemplar
        volume_diterima: masing-masing 5 eksemplar
        mutu: Isi sesuai dengan kerangka acuan kerja
        sesuai: ya
      - uraian: Gambar rinci dan rencana anggaran biaya
        volume_kontrak: 1 paket
        volume_diterima: 1 paket
        mutu: Lengkap beserta berkas digitalnya
        sesuai: ya
  sp-pemeriksaan-administratif: {nomor: 800/77/SP/Dinkes/XII/2020}
  hasil-periksa-administratif:
    dokumen_diperiksa: [{ada: ya, sesuai: ya}, {ada: ya, sesuai: ya}, {ada: ya, sesuai: ya}, {ada: ya, sesuai: ya}, {ada: ya, sesuai: ya}]
  ba-periksa-administratif:
    hasil_tahap: [{hasil: Dokumen lengkap dan sesuai}, {hasil: Dokumen lengkap dan sesuai}, {hasil: Dokumen lengkap dan sesuai}]
  bast: {tanggal: 2020-12-02}
  belanja: {jenis: jasa biasa}
