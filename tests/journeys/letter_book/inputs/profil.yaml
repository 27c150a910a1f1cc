kantor: {nama: Bagian Pengadaan Barang dan Jasa Sekretariat Daerah Kabupaten Tirta Uji, tempat: Tirta, laman_spse: 'https://spse.example/tirta'}
zona_waktu: WITA
kop:
  induk: [PEMERINTAH KABUPATEN TIRTA UJI, SEKRETARIAT DAERAH]
  nama: BAGIAN PENGADAAN BARANG DAN JASA
  alamat: ['Jalan Uji 1, Tirta']
lazim:
  semua:
    ba-reviu-dpp: {tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa}
    daftar-hadir: {tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa}
    penetapan-metode: {tempat: Ruang Pokja Pemilihan}
    bapp: {tempat: aplikasi SPSE}
    ba-evaluasi-kualifikasi: {tempat: Ruang Pokja Pemilihan}
    ba-pembuktian: {tempat: Ruang Pokja Pemilihan}
    ba-penetapan-kualifikasi: {tempat: Ruang Pokja Pemilihan}
    adendum: {tempat: Ruang Pokja Pemilihan}
    ba-pembukaan-penawaran: {tempat: Ruang Pokja Pemilihan dan melalui SPSE}
    ba-evaluasi: {tempat: Ruang Pokja Pemilihan}
    ba-klarifikasi-negosiasi: {tempat: Ruang Pokja Pemilihan}
    bahp: {tempat: Ruang Pokja Pemilihan}
    ba-penetapan-pemenang: {tempat: Ruang Pokja Pemilihan}
  barang:
    paket: {metode_pemilihan: 'Tender, pascakualifikasi, harga terendah'}
    keputusan-reviu-hasil:
      butir_reviu:
      - {uraian: Kesesuaian proses tender dengan dokumen pemilihan dan adendumnya}
      - {uraian: 'Kebenaran hasil evaluasi administrasi, teknis, dan harga'}
      - {uraian: Kewajaran harga penetapan terhadap HPS dan pagu anggaran}
      - {uraian: Penyelesaian sanggah}
    pengumuman-tender:
      syarat_peserta:
      - {uraian: memiliki izin usaha yang sesuai dengan bidang pekerjaan}
      - {uraian: tidak masuk dalam daftar hitam}
  konsultansi:
    paket: {metode_pemilihan: 'Seleksi, prakualifikasi, kualitas dan biaya'}
    usulan-perubahan: {lampiran: 1 (satu) berkas}
    ba-pembukaan-penawaran: {tempat: Ruang Pokja Pemilihan}
  konstruksi:
    pengumuman-tender:
      syarat_peserta:
      - {uraian: memiliki izin usaha yang sesuai dengan bidang pekerjaan}
      - {uraian: tidak masuk dalam daftar hitam}
  jasa-lainnya:
    pengumuman-tender:
      syarat_peserta:
      - {uraian: memiliki izin usaha yang sesuai dengan bidang pekerjaan}
      - {uraian: tidak masuk dalam daftar hitam}
halaman:
  lebar_mm: 215
  tinggi_mm: 330
  tepi_mm: {atas: 15, bawah: 20, kiri: 25, kanan: 20}
  huruf: {nama: Bookman Old Style, ukuran: 11}
nomor:
  pola: 000.3/{urut:03}/{unit}/{tahun}
  pola_naskah: {undangan-sosialisasi: '005/{urut}/PBJ/{bulan_romawi}/{tahun}', tanda-terima-surat: '{urut}/{bulan}/{tahun}'}
  unit: PBJ
  kode_bawaan: true
  kode: {}
dasar_hukum:
- {bawaan: nasional}
tembusan:
  surat-tugas-jf: [Pejabat Pembuat Komitmen yang bersangkutan]
  surat-tugas-pendampingan: [Pejabat Pembuat Komitmen yang bersangkutan]
  permohonan-pemilihan: [Pengguna Anggaran yang bersangkutan]
  sk-pokja: [Sekretaris Daerah Kabupaten Tirta Uji, Pejabat Pembuat Komitmen yang bersangkutan, Yang bersangkutan untuk dilaksanakan]
  laporan-prakualifikasi-gagal: [Kepala Bagian Pengadaan Barang dan Jasa]
  usulan-perubahan: [Kepala Bagian Pengadaan Barang dan Jasa]
  laporan-hasil-pemilihan: [Kepala Bagian Pengadaan Barang dan Jasa]
  tembusan-hasil: [Kepala Bagian Pengadaan Barang dan Jasa]
  keputusan-reviu-hasil: [Pengguna Anggaran yang bersangkutan, Kepala Bagian Pengadaan Barang dan Jasa]
  ba-pembahasan-perselisihan: [Pengguna Anggaran yang bersangkutan, Kepala Bagian Pengadaan Barang dan Jasa]
  keputusan-pa: [Pejabat Penandatangan Kontrak yang bersangkutan, Kelompok Kerja Pemilihan yang bersangkutan, Kepala Bagian Pengadaan
      Barang dan Jasa]
  bahp: [Kepala Bagian Pengadaan Barang dan Jasa]
  ba-penetapan-pemenang: [Kepala Bagian Pengadaan Barang dan Jasa, Pejabat Pembuat Komitmen yang bersangkutan, Inspektorat Kabupaten
      Tirta Uji]
  usulan-daftar-hitam: [Inspektorat Kabupaten Tirta Uji, Kepala Bagian Pengadaan Barang dan Jasa, Penyedia yang bersangkutan]
  sppbj: [Pengguna Anggaran yang bersangkutan, Inspektorat Kabupaten Tirta Uji, Kelompok Kerja Pemilihan]
  spmk: [Kepala Bagian Pengadaan Barang dan Jasa]
  spp: [Kepala Bagian Pengadaan Barang dan Jasa]
  surat-info-akun: [Kepala Bagian Pengadaan Barang dan Jasa]
  laporan-analisa-penyedia: [Kepala Bagian Pengadaan Barang dan Jasa]
  surat-edaran-kinerja: [Bupati Tirta Uji, Sekretaris Daerah Kabupaten Tirta Uji]
  undangan-sosialisasi: [Sekretaris Daerah Kabupaten Tirta Uji]
  laporan-konsolidasi-risiko: [Kepala Bagian Pengadaan Barang dan Jasa]
  surat-permintaan-data: [Kepala Bagian Pengadaan Barang dan Jasa]
  jawaban-sanggah: [Pejabat Pembuat Komitmen yang bersangkutan, Kepala Bagian Pengadaan Barang dan Jasa]
  jawaban-sanggah-banding: [Pengguna Anggaran yang bersangkutan, Kelompok Kerja Pemilihan yang bersangkutan, Inspektorat Kabupaten Tirta
      Uji]
  penilaian-kinerja-penyedia: [Kepala Bagian Pengadaan Barang dan Jasa]
pengesah: {surat-info-akun: kasubbag_lpse}
regulasi: berlaku
perangkat_daerah:
- nama: Dinas Pendidikan
  kop:
    induk: [PEMERINTAH KABUPATEN TIRTA UJI]
    nama: DINAS PENDIDIKAN
    alamat: [Jalan Disdik 2]
  lazim:
    semua:
      ba-rapat-persiapan-kontrak: {tempat: Kantor Dinas Pendidikan}
      ba-pemeriksaan-hasil: {tempat: Kantor Dinas Pendidikan}
      ba-periksa-administratif: {tempat: Kantor Dinas Pendidikan}
      bast: {tempat: Kantor Dinas Pendidikan}
    pengadaan-langsung:
      ba-reviu-dpp: {tempat: Kantor Dinas Pendidikan}
      ba-pembukaan-penawaran: {tempat: Kantor Dinas Pendidikan}
      ba-evaluasi: {tempat: Kantor Dinas Pendidikan}
      ba-pembuktian: {tempat: Kantor Dinas Pendidikan}
      ba-klarifikasi-negosiasi: {tempat: Kantor Dinas Pendidikan}
  alias: [Disdik]
  pejabat:
    pa: {nama: Pa Lama Dik, nip: '198001012005011001', pangkat: Penata (III/c), jabatan: Pengguna Anggaran, sk: Keputusan Kepala Dinas
        Nomor 800/1/2026 tanggal 5 Januari 2026, alamat: Jalan Disdik 2, instansi: Dinas Pendidikan}
    ppk:
    - {nama: Ppk Lama Dik, nip: '198001012005011002', pangkat: Penata (III/c), jabatan: Pejabat Pembuat Komitmen, sk: Keputusan Kepala
        Dinas Nomor 800/2/2026 tanggal 5 Januari 2026, alamat: Jalan Disdik 2, instansi: Dinas Pendidikan}
    - {nama: Ppk Baru Dik, nip: '198501012010011001', pangkat: Penata (III/c), jabatan: Pejabat Pembuat Komitmen, sk: Keputusan Kepala
        Dinas Nomor 800/1/2027 tanggal 4 Januari 2027, alamat: Jalan Disdik 2, instansi: Dinas Pendidikan, mulai: '2027-01-04'}
    pejabat_pengadaan: {nama: Pejabat Pengadaan Lama Dik, nip: '198001012005011003', pangkat: Penata (III/c), jabatan: Pejabat Pengadaan,
      sk: Keputusan Kepala Dinas Nomor 800/3/2026 tanggal 5 Januari 2026, alamat: Jalan Disdik 2, instansi: Dinas Pendidikan}
    pptk: {nama: Pptk Lama Dik, nip: '198001012005011004', pangkat: Penata (III/c), jabatan: Pejabat Pelaksana Teknis Kegiatan, sk: Keputusan
        Kepala Dinas Nomor 800/4/2026 tanggal 5 Januari 2026, alamat: Jalan Disdik 2, instansi: Dinas Pendidikan}
    bendahara:
    - {nama: Bendahara Lama Dik, nip: '198001012005011005', pangkat: Penata (III/c), jabatan: Bendahara Pengeluaran, sk: Keputusan Kepala
        Dinas Nomor 800/5/2026 tanggal 5 Januari 2026, alamat: Jalan Disdik 2, instansi: Dinas Pendidikan}
    - {nama: Bendahara Sementara, nip: '198501012010011002', jabatan: Plh. Bendahara Pengeluaran, alamat: Jalan Disdik 2, instansi: Dinas
        Pendidikan, mulai: '2027-01-11', selesai: '2027-01-29'}
pajak_ditinjau: 2027
