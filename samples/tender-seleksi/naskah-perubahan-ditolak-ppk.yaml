# PPK menolak usulan perubahan (baris 5 huruf b) dengan surat yang dibuat atas permintaan. Penawarannya masih ditunggu.
kasus: naskah-perubahan-ditolak-ppk
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-06-02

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
  perubahan_dokumen: [rancangan-kontrak]
  ppk_setuju_perubahan: tidak

isian:
  sk-pokja: {nomor: 61 Tahun 2020, tanggal: 2020-05-12}
  dok-pemilihan: {nomor: 027/61/DOKPIL/PBJ/V/2020, tanggal: 2020-05-29}
  pengumuman-tender:
    tanggal: 2020-06-02
    uraian_singkat: Pembangunan gedung puskesmas satu lantai beserta utilitasnya.
    syarat_peserta: [{uraian: memiliki izin usaha jasa konstruksi bangunan kesehatan}]
    jadwal:
      - {tahapan: Pemberian penjelasan, mulai: 2020-06-08, selesai: 2020-06-08, waktu: 09.00-11.00}
      - {tahapan: Pemasukan penawaran, mulai: 2020-06-09, selesai: 2020-06-16, waktu: sampai 10.00}
  bapp:
    nomor: 027/64/BAPP/PBJ/VI/2020
    tanggal: 2020-06-08
    waktu: 09.00 s.d. 11.00 WITA
    tanya_jawab:
      - peserta: CV Contoh Lima
        pertanyaan: Dapatkah masa pelaksanaan ditambah?
        jawaban: Akan diusulkan kepada Pejabat Pembuat Komitmen.
  usulan-perubahan:
    nomor: 027/65/USUL-PERUBAHAN/PBJ/VI/2020
    tanggal: 2020-06-08
    perubahan:
      - bagian: Rancangan kontrak
        semula: Masa pelaksanaan 150 hari kalender
        menjadi: Masa pelaksanaan 165 hari kalender
        alasan: Pengiriman baja memerlukan waktu lebih lama
  keputusan-ppk-perubahan:
    diminta: ya
    nomor: 600/97/PPK-Dinkes/VI/2020
    tanggal: 2020-06-09
    alasan: gedung harus selesai sebelum tahun anggaran berakhir
  nota-pengembalian: {tanggal: 2020-06-09, uraian: Gedung harus selesai sebelum tahun anggaran berakhir.}
