# Pokja mengembalikan dokumen persiapan (baris 4), dan PPK menyampaikan perbaikannya (baris 5) dengan surat yang dibuat
# atas permintaan. Reviu ulangnya masih ditunggu.
kasus: naskah-perbaikan-dokumen-persiapan
sop: persiapan-pemilihan
regulasi: perbup-balangan-21-2020
tanggal: 2020-05-11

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
  dokumen_lengkap: [tidak]

isian:
  dok-persiapan-pengadaan: {nomor: 600/83/PPK-Dinkes/V/2020, tanggal: 2020-05-08}
  permohonan-pemilihan:
    nomor: 600/85/PPK-Dinkes/V/2020
    tanggal: 2020-05-11
    rka_dpa: DPA Dinas Kesehatan Nomor 900/12/DPA/2020 tanggal 2 Januari 2020
    waktu_penggunaan: gedung digunakan mulai bulan Januari 2021
  sk-pokja: {nomor: 61 Tahun 2020, tanggal: 2020-05-12}
  ba-reviu-dpp:
    nomor: 027/58/BA-REVIU/PBJ/V/2020
    tanggal: 2020-05-14
    butir_reviu:
      - {uraian: Spesifikasi teknis dan gambar, sesuai: tidak, catatan: Gambar instalasi listrik belum dilampirkan, tindak_lanjut: Dilengkapi PPK}
      - {uraian: Harga perkiraan sendiri, sesuai: ya}
      - {uraian: Rancangan kontrak, sesuai: ya}
  perbaikan-dpp:
    diminta: ya
    nomor: 600/88/PPK-Dinkes/V/2020
    tanggal: 2020-05-18
    perbaikan: [{tindakan: Gambar instalasi listrik telah dilampirkan}]
