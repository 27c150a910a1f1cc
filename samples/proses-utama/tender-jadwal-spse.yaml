# Tender rekaan sampai kontraknya berjalan. Nama tahap, jam, dan pilihannya ditulis seperti dalam SPSE.
# Tanggal setiap naskah diusulkan menurut jadwal itu.
kasus: tender-jadwal-spse
sop: proses-utama
regulasi: berlaku
tanggal: 2026-08-24

paket:
  nama: Pengadaan Mobil Ambulans Puskesmas
  jenis: barang
  metode: tender
  pagu: 900000000
  hps: 888000000
  kode_rup: "26100071"
  kode_tender: "7100071"
  perangkat_daerah: Dinas Kesehatan
  lokasi: Kecamatan Paringin
  sumber_dana: APBD Kabupaten Balangan
  tahun_anggaran: 2026
  kode_rekening: 5.2.02.07.01.0001
  kelompok_kerja: Kelompok Kerja Pemilihan 1

penyedia:
  - nama: PT Contoh Meranti
    npwp: "00.411.222.4-735.000"
    alamat: Jalan Contoh Nomor 51, Paringin
    wakil: {nama: Nama Wakil Meranti, jabatan: Direktur}
    penawaran: {nomor: 31/PNW/IX/2026, tanggal: 2026-09-14, harga: 832500000, memenuhi: ya}
    pkp: true
  - nama: PT Contoh Ulin
    npwp: "00.421.222.4-735.000"
    alamat: Jalan Contoh Nomor 52, Paringin
    wakil: {nama: Nama Wakil Ulin, jabatan: Direktur}
    penawaran: {nomor: 47/PNW/IX/2026, tanggal: 2026-09-14, harga: 854700000, memenuhi: ya}
  - nama: PT Contoh Kenari
    npwp: "00.431.222.4-735.000"
    alamat: Jalan Contoh Nomor 53, Paringin
    wakil: {nama: Nama Wakil Kenari, jabatan: Direktur}
    penawaran: {nomor: 12/PNW/IX/2026, tanggal: 2026-09-14, harga: 871350000, memenuhi: ya}

daftar_hitam: []

fakta:
  katalog_elektronik: tidak-tersedia
  dokumen_lengkap: ya
  hasil_disetujui: ya
  anggaran_tersedia: ya
  perlu_asistensi: tidak
  spek_rab_disetujui: ya
  perlu_pendampingan: tidak
  perubahan_dokumen: []
  jumlah_penawaran: 3
  sebab_gagal: tidak-ada
  ada_sanggah: tidak
  metode_kualifikasi: pascakualifikasi

isian:
  jadwal: {}
  jadwal-pemilihan:
    tahapan:
      - {tahap: Pengumuman Pascakualifikasi, mulai: 2026-09-07, jam_mulai: "09:00", selesai: 2026-09-14, jam_selesai: "23:59", jenis_hari: kalender}
      - {tahap: Download Dokumen Pemilihan, mulai: 2026-09-07, jam_mulai: "09:00", selesai: 2026-09-15, jam_selesai: "08:00", jenis_hari: kalender}
      - {tahap: Pemberian Penjelasan, mulai: 2026-09-10, jam_mulai: "09:00", selesai: 2026-09-10, jam_selesai: "11:00", jenis_hari: kalender}
      - {tahap: Upload Dokumen Penawaran, mulai: 2026-09-10, jam_mulai: "11:01", selesai: 2026-09-15, jam_selesai: "08:00", jenis_hari: kalender}
      - {tahap: Pembukaan Dokumen Penawaran, mulai: 2026-09-15, jam_mulai: "08:01", selesai: 2026-09-16, jam_selesai: "16:00", jenis_hari: kalender}
      - {tahap: "Evaluasi Administrasi, Kualifikasi, Teknis, dan Harga", mulai: 2026-09-15, jam_mulai: "08:01", selesai: 2026-09-22, jam_selesai: "16:00", jenis_hari: kalender}
      - {tahap: Pembuktian Kualifikasi, mulai: 2026-09-21, jam_mulai: "09:00", selesai: 2026-09-22, jam_selesai: "16:00", jenis_hari: kalender}
      - {tahap: Penetapan Pemenang, mulai: 2026-09-23, jam_mulai: "08:00", selesai: 2026-09-23, jam_selesai: "12:00", jenis_hari: kalender}
      - {tahap: Pengumuman Pemenang, mulai: 2026-09-23, jam_mulai: "12:01", selesai: 2026-09-23, jam_selesai: "16:00", jenis_hari: kalender}
      - {tahap: Masa Sanggah Hasil Lelang, mulai: 2026-09-24, jam_mulai: "08:00", selesai: 2026-09-29, jam_selesai: "08:00", jenis_hari: kalender}
      - {tahap: Surat Penunjukan Penyedia Barang/Jasa, mulai: 2026-09-30, jam_mulai: "08:00", selesai: 2026-10-02, jam_selesai: "16:00", jenis_hari: kalender}
      - {tahap: Penandatanganan Kontrak, mulai: 2026-10-01, jam_mulai: "08:00", selesai: 2026-10-09, jam_selesai: "16:00", jenis_hari: kalender}
  laporan-reviu-spek-rab:
    nilai_rab: 895000000
    butir_reviu:
      - {uraian: Kesesuaian spesifikasi teknis dengan kebutuhan puskesmas, sesuai: ya}
      - {uraian: Uraian spesifikasi kelengkapan medis, sesuai: ya}
      - {sesuai: ya}
    kesimpulan: Spesifikasi teknis dan RAB sesuai dengan kebutuhan dan pagu anggaran.
  persetujuan-spek-rab: {nomor: 600/271/Dinkes/2026}
  hps:
    sumber_data: [{uraian: daftar harga distributor bulan Agustus 2026}]
    rincian: [{uraian: Mobil ambulans transpor, volume: 2 unit, harga_satuan: 400000000}]
  dok-persiapan-pengadaan:
    - isi_bundel: [{nomor: 600/272/PPK-Dinkes/2026}, {}, {nomor: 600/274/PPK-Dinkes/2026}]
    - {}
  permohonan-pemilihan:
    rka_dpa: DPA Nomor 1.02/001/2026 tanggal 2 Januari 2026
    waktu_penggunaan: Desember 2026
  ba-reviu-dpp: {butir_reviu: [{sesuai: ya}, {sesuai: ya}, {sesuai: ya}]}
  penetapan-metode: {metode_evaluasi: Harga Terendah Sistem Gugur}
  dok-pemilihan: {nomor: 027/71/DOKPIL/PBJ/2026}
  pengumuman-tender:
    uraian_singkat: Pengadaan dua unit mobil ambulans beserta kelengkapan medisnya.
    syarat_peserta:
      - {uraian: memiliki izin usaha perdagangan kendaraan bermotor atau alat kesehatan}
      - {uraian: memiliki surat dukungan dari agen pemegang merek}
      - {uraian: tidak masuk dalam daftar hitam}
  bapp:
    pokok_penjelasan:
      - {uraian: spesifikasi kendaraan dan kelengkapan medisnya}
      - {uraian: tata cara penyampaian penawaran}
    tanya_jawab: []
  ba-klarifikasi-negosiasi: {klarifikasi: [], alasan_tanpa_negosiasi: pemenang ditentukan menurut harga terendah}
  bahp: {hal_khusus: []}
  keputusan-reviu-hasil: {butir_reviu: [{sesuai: ya}, {sesuai: ya}, {sesuai: ya}, {sesuai: ya}]}
  kontrak:
    jenis: lumsum
    lingkup: pengadaan dua unit mobil ambulans beserta kelengkapan medisnya
    masa_hari: 60
    barang: [{spesifikasi: 1.500 cc dengan tandu dan tabung oksigen, harga_satuan: 416250000}]
  pakta-integritas: {}
  ba-pembukaan-penawaran: {}
  belanja: {jenis: barang biasa}
