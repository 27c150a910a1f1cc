# Tidak ada pelaku usaha yang memenuhi syarat, maka PPK mengusulkan perbaikan RUP (baris 6) dengan surat yang dibuat atas permintaan.
kasus: naskah-usulan-perbaikan-rup
sop: analisa-pelaku-usaha
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100002"
  nama: Jasa Konsultansi Perencanaan Gedung RSUD
  jenis: konsultansi
  pagu: 1250000000
  hps: 1198000000
  perangkat_daerah: Dinas Kesehatan
  metode_pemilihan: Seleksi
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.26.08.5.2.2

fakta:
  jumlah_pelaku_usaha_memenuhi: 0

isian:
  laporan-analisa-penyedia:
    nomor: 027/41/LAP-ANALISA/PBJ/IV/2020
    tanggal: 2020-04-07
    metode: >-
      Data pelaku usaha dibandingkan dengan syarat kualifikasi yang diturunkan dari draf KAK. Pelaku usaha yang datanya belum lengkap
      pada sistem dihubungi dengan kuesioner.
    sumber:
      - {nama: SPSE, data: Pemenang seleksi perencanaan gedung kesehatan tiga tahun terakhir, tanggal: 2020-04-02}
      - {nama: SIKAP, data: "Izin usaha, pengalaman, dan tenaga ahli", tanggal: 2020-04-02}
      - {nama: Kuesioner ke penyedia, data: Ketersediaan tenaga ahli arsitektur rumah sakit, tanggal: 2020-04-03}
    syarat_kualifikasi:
      - {uraian: memiliki izin usaha jasa perencana arsitektur subkualifikasi menengah}
      - {uraian: memiliki pengalaman perencanaan rumah sakit kelas C dalam sepuluh tahun terakhir}
      - {uraian: mempunyai tenaga ahli arsitektur rumah sakit bersertifikat ahli madya}
    temuan:
      - {uraian: pelaku usaha yang berpengalaman merencanakan rumah sakit tidak mempunyai tenaga ahli yang disyaratkan}
      - {uraian: tenaga ahli arsitektur rumah sakit bersertifikat ahli madya belum ada di wilayah Kalimantan Selatan}
    pelaku_usaha:
      - nama: CV Contoh Perencana Satu
        alamat: Jalan Rekaan Nomor 21, Banjarbaru
        sumber: SPSE, SIKAP
        memenuhi: false
        keterangan: Tenaga ahli bersertifikat ahli muda
      - nama: PT Contoh Perencana Dua
        alamat: Jalan Rekaan Nomor 22, Banjarmasin
        sumber: Kuesioner
        memenuhi: false
        keterangan: Belum berpengalaman merencanakan rumah sakit
    rekomendasi:
      - {uraian: syarat tenaga ahli ditinjau kembali agar sesuai dengan kompleksitas pekerjaan}
      - {uraian: waktu pemilihan dalam RUP digeser sampai syarat kualifikasi selesai diperbaiki}
  usulan-perbaikan-rup:
    diminta: ya
    nomor: 600/42/PPK-Dinkes/IV/2020
    tanggal: 2020-04-08
    usulan:
      - {bagian: Waktu pemilihan dalam RUP, semula: April 2020, menjadi: Juni 2020, alasan: Syarat kualifikasi perlu diperbaiki lebih dahulu}
      - {bagian: Draf KAK, semula: Tenaga ahli madya, menjadi: Tenaga ahli muda, alasan: Cukup untuk kompleksitas pekerjaan}
  ba-rencana-aksi:
    nomor: 027/43/BA-RENAKSI/PBJ/IV/2020
    tanggal: 2020-04-13
    tempat: Ruang Rapat Bagian Pengadaan Barang dan Jasa
    hadir:
      - {nama: Nama PPK Contoh, jabatan: Pejabat Pembuat Komitmen, instansi: Dinas Kesehatan}
      - {nama: Nama JF PPBJ Contoh, jabatan: Pengelola Pengadaan Barang/Jasa Ahli Muda, instansi: Bagian Pengadaan Barang dan Jasa}
    rencana_aksi:
      - masalah: Syarat tenaga ahli melebihi kompleksitas pekerjaan
        aksi: Menyusun acuan syarat tenaga ahli menurut kelas dan luas bangunan
        penanggung_jawab: Pejabat Pembuat Komitmen
        batas_waktu: 2020-05-15
      - masalah: Ketersediaan pelaku usaha baru diketahui setelah RUP diumumkan
        aksi: Melaksanakan analisa ketersediaan penyedia sebelum RUP diumumkan
        penanggung_jawab: Pengelola Pengadaan Barang/Jasa
        batas_waktu: 2020-11-30
    usulan_program:
      - {uraian: penyusunan pustaka syarat kualifikasi jasa konsultansi perencanaan}
      - {uraian: temu pelaku usaha jasa konsultansi sebelum penyusunan RUP tahun berikutnya}
