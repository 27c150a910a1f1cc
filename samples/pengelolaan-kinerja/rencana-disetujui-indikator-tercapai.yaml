# Rencana kinerja langsung disetujui, dan rapat menetapkan indikatornya telah tercapai.
# Baris 7: "Menyetujui rencana kinerja untuk dieksekusi"; baris 18 butir ketiga (tafsir AN-11).
kasus: rencana-disetujui-indikator-tercapai
sop: pengelolaan-kinerja
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  rencana_disetujui: true
  hasil_rapat: indikator-selesai

isian:
  surat-edaran-kinerja:
    nomor: 027/45/SE/PBJ/IV/2020
    tanggal: 2020-04-15
    tahun: 2020
    tujuan:
      - {uraian: menyelaraskan paket pengadaan dengan area strategis pengadaan barang/jasa}
      - {uraian: menyediakan data kinerja pengadaan yang seragam dari seluruh perangkat daerah}
    jadwal:
      - {kegiatan: Sosialisasi kepada penanggung jawab kinerja, waktu: 22 April 2020, pelaksana: Tim Pengelolaan Kelembagaan UKPBJ}
      - {kegiatan: Pemetaan area strategis ke paket pengadaan, waktu: 23 sampai dengan 27 April 2020, pelaksana: Penanggung Jawab Kinerja}
      - {kegiatan: Pelaporan realisasi proses dan rencana aksi, waktu: Paling lambat tanggal 5 setiap bulan, pelaksana: Penanggung Jawab Kinerja}
    kewajiban:
      - {uraian: menunjuk Penanggung Jawab Kinerja dan menyampaikan namanya paling lambat tanggal 20 April 2020}
      - {uraian: memutakhirkan template data kinerja setiap bulan}
      - {uraian: melaksanakan rencana aksi dan melaporkan realisasinya}
    kepada:
      - {perangkat_daerah: Dinas Kesehatan}
      - {perangkat_daerah: Dinas Pendidikan}
      - {perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang}
  undangan-sosialisasi:
    nomor: 005/47/PBJ/IV/2020
    tanggal: 2020-04-16
    hari_acara: 2020-04-22
    waktu: 09.00 WITA sampai dengan selesai
    tempat: Aula Sekretariat Daerah, Paringin
    agenda:
      - {waktu: 09.00-09.30 WITA, uraian: Pembukaan dan arahan, pengisi: Kepala Bagian Pengadaan Barang dan Jasa}
      - {waktu: 09.30-11.00 WITA, uraian: Rencana dan target kinerja tahun berjalan, pengisi: Tim Pengelolaan Kelembagaan UKPBJ}
      - {waktu: 11.00-12.00 WITA, uraian: Latihan mengisi template data kinerja, pengisi: Tim Pengelolaan Kelembagaan UKPBJ}
    undangan:
      - {perangkat_daerah: Dinas Kesehatan, wakil: Penanggung Jawab Kinerja, jumlah: 2}
      - {perangkat_daerah: Dinas Pendidikan, wakil: Penanggung Jawab Kinerja, jumlah: 2}
      - {perangkat_daerah: Dinas Pekerjaan Umum dan Penataan Ruang, wakil: Penanggung Jawab Kinerja, jumlah: 2}
  laporan-kinerja: # baris 16, lalu laporan akhir pada baris 18
    - nomor: 027/96/LAP-KINERJA/PBJ/VII/2020
      tanggal: 2020-07-14
      jenis_laporan: triwulanan
      periode: &periode Triwulan II Tahun 2020
      metode_analisis: &metode perbandingan realisasi dengan target per indikator
      capaian: &capaian
        - {area: Efisiensi, indikator: Persentase penghematan terhadap HPS, target: "4%", realisasi: "4,6%", capaian: "115%", status: tercapai}
        - {area: Ketepatan waktu, indikator: Paket yang diumumkan sesuai jadwal RUP, target: "85%", realisasi: "82%", capaian: "96%", status: waktu terlampaui}
      analisis: &analisis
        - {uraian: penghematan tercapai karena HPS disusun dari sekurang-kurangnya tiga sumber harga}
        - {uraian: batas waktu pengumuman dua paket terlampaui karena perubahan anggaran}
      rekomendasi: &rekomendasi
        - {uraian: Menyesuaikan jadwal dalam RUP segera setelah anggaran berubah, penanggung_jawab: PPK, waktu: Semester II Tahun 2020}
    - nomor: 027/99/LAP-KINERJA/PBJ/VII/2020
      tanggal: 2020-07-20
      jenis_laporan: triwulanan
      periode: *periode
      metode_analisis: *metode
      tanggal_rapat: 2020-07-16
      capaian: *capaian
      analisis: *analisis
      rekomendasi: *rekomendasi
