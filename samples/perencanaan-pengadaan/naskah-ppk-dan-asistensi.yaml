# PA menetapkan PPK (baris 2), yang lalu memohon asistensi (baris 3). Kedua naskah itu dibuat atas permintaan.
kasus: naskah-ppk-dan-asistensi
sop: perencanaan-pengadaan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01

paket:
  kode_rup: "25100061"
  kode_tender: "7100061"
  nama: Pembangunan Gedung Puskesmas Contoh
  jenis: konstruksi
  pagu: Rp2.400.000.000
  hps: Rp2.310.000.000
  perangkat_daerah: Dinas Kesehatan
  lokasi: Kecamatan Paringin Selatan
  metode_pemilihan: Tender
  kelompok_kerja: Kelompok Kerja Pemilihan 1
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2020
  tahun_anggaran: 2020
  kode_rekening: 1.02.1.02.01.25.01.5.2.3

fakta:
  perlu_asistensi: ya

isian:
  sk-ppk: {diminta: ya, nomor: 800/14/Dinkes/2020, tanggal: 2020-04-01, sertifikat: CONTOH-0000102}
  surat-permohonan-asistensi:
    diminta: ya
    nomor: 600/61/PPK-Dinkes/IV/2020
    tanggal: 2020-04-03
    pokok_asistensi:
      - {uraian: identifikasi kebutuhan ruang pelayanan}
      - {uraian: pemaketan dan penyusunan jadwal pengadaan}
  surat-tugas-jf: {tanggal: 2020-04-06, mulai: 2020-04-07, selesai: 2020-04-14}
