# PA mengembalikan spesifikasi dan RAB, lalu menyetujuinya (baris 4). PPK menyusun rancangan surat perjanjian (baris 5)
# dengan pendampingan, yang dilaporkan pada baris 7. Surat PA, rancangan, dan laporan itu dibuat atas permintaan.
kasus: naskah-spek-dan-rancangan-kontrak
sop: persiapan-pengadaan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-20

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
  spek_rab_disetujui: [tidak, ya]
  perlu_pendampingan: ya

isian:
  laporan-reviu-spek-rab:
    - nomor: 600/70/PPK-Dinkes/IV/2020
      tanggal: 2020-04-21
      nilai_rab: Rp2.390.000.000
      butir_reviu: &butir
        - {uraian: Kesesuaian spesifikasi teknis dengan kebutuhan, sesuai: ya}
        - {uraian: Kesesuaian RAB dengan RKA dan pagu DPA, sesuai: ya}
      kesimpulan: Spesifikasi teknis dan RAB sesuai dengan kebutuhan dan pagu anggaran.
    - nomor: 600/74/PPK-Dinkes/IV/2020
      tanggal: 2020-04-27
      nilai_rab: Rp2.340.000.000
      butir_reviu: *butir
      kesimpulan: Pekerjaan pagar telah dikeluarkan dari spesifikasi teknis dan RAB.
  persetujuan-spek-rab:
    - diminta: ya
      nomor: 600/72/Dinkes/IV/2020
      tanggal: 2020-04-22
      alasan: RAB memuat pekerjaan pagar yang tidak dianggarkan dalam DPA
    - {nomor: 600/76/Dinkes/IV/2020, tanggal: 2020-04-28}
  permintaan-pendampingan: {nomor: 600/77/PPK-Dinkes/IV/2020, tanggal: 2020-04-29}
  surat-tugas-pendampingan: {nomor: 027/52/ST-PENDAMPINGAN/PBJ/IV/2020, tanggal: 2020-04-30, mulai: 2020-05-04, selesai: 2020-05-05}
  hps:
    nomor: 600/80/PPK-Dinkes/V/2020
    tanggal: 2020-05-05
    sumber_data: [{uraian: harga satuan pekerjaan Kabupaten Balangan Tahun 2020}]
    rincian:
      - {uraian: Pekerjaan struktur, volume: 1 paket, harga_satuan: Rp1.300.000.000}
      - {uraian: Pekerjaan arsitektur dan utilitas, volume: 1 paket, harga_satuan: Rp800.000.000}
  rancangan-kontrak: {diminta: ya, nomor: 600/81/PPK-Dinkes/V/2020, tanggal: 2020-05-05}
  kontrak: # syaratnya diketik sekali, untuk rancangan dan kelak untuk kontraknya
    lingkup: pembangunan gedung puskesmas satu lantai beserta utilitasnya
    masa_hari: 150
    uang_muka_persen: 20
    pemeliharaan_hari: 365
    termin:
      - {tahapan: kemajuan pekerjaan 50%, persen: 50}
      - {tahapan: pekerjaan selesai 100%, persen: 50}
    termin_terakhir: prestasi pekerjaan
    sskk: {fasilitas: Air dan listrik kerja dari sambungan puskesmas}
    ketentuan_tambahan: [Pekerjaan yang bising tidak dilakukan selama jam pelayanan pasien.]
  laporan-pendampingan:
    diminta: ya
    nomor: 027/55/LAP-PENDAMPINGAN/PBJ/V/2020
    tanggal: 2020-05-06
    hasil_pendampingan:
      - {uraian: sumber data dan perhitungan HPS telah diperiksa bersama}
      - {uraian: rancangan kontrak telah memuat tahapan pembayaran dan masa pemeliharaan}
    saran: [{uraian: kertas kerja HPS disimpan bersama dokumen persiapan pengadaan}]
  dok-persiapan-pengadaan: {satu_lembar: ya, tanggal: 2020-05-08}
