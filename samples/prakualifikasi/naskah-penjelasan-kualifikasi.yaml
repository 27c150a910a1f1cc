# Penjelasan kualifikasi (baris 4) dengan berita acara yang dibuat atas permintaan. Jumlah pesertanya masih ditunggu.
kasus: naskah-penjelasan-kualifikasi
sop: prakualifikasi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01

paket:
  kode_rup: "25100007"
  kode_tender: "7100007"
  nama: Jasa Konsultansi Pengawasan Rehabilitasi Jaringan Irigasi
  jenis: konsultansi
  pagu: 780000000
  hps: 765500000
  perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang
  metode_pemilihan: Seleksi, prakualifikasi, kualitas dan biaya
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.03.1.03.01.24.10.5.2.3
  lokasi: Kecamatan Lampihong, Kabupaten Balangan
  kelompok_kerja: Kelompok Kerja Pemilihan 2

isian:
  sk-pokja:
    nomor: 28 Tahun 2020
    tanggal: 2020-03-30
  pengumuman-prakualifikasi:
    nomor: 027/33/PENG-PRAKUAL/PBJ/IV/2020
    tanggal: 2020-04-02
    uraian_singkat: Pengawasan rehabilitasi jaringan irigasi sepanjang delapan kilometer beserta bangunan pelengkapnya.
    syarat_kualifikasi:
      - uraian: memiliki izin usaha jasa konsultansi bidang pengawasan rekayasa
      - uraian: berpengalaman melaksanakan pekerjaan sejenis dalam sepuluh tahun terakhir
    unduh_mulai: 2020-04-02
    unduh_selesai: 2020-04-12
    unggah_mulai: 2020-04-06
    unggah_selesai: 2020-04-13
  ba-penjelasan-kualifikasi:
    diminta: ya
    nomor: 027/39/BAPP-KUAL/PBJ/IV/2020
    tanggal: 2020-04-06
    waktu: 09.00 s.d. 11.00 WITA
    tanya_jawab:
      - peserta: PT Contoh Satu Konsultan
        pertanyaan: Apakah pengawasan bendung termasuk pengalaman sejenis?
        jawaban: Termasuk, sepanjang dibuktikan dengan kontrak dan berita acara serah terima.
