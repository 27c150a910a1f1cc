# Rencana kinerja disetujui (baris 7) dan disosialisasikan (baris 10), lalu rekomendasi perbaikannya disetujui (baris 18).
# Kedua persetujuan dan laporan sosialisasinya dibuat atas permintaan.
kasus: naskah-persetujuan-dan-sosialisasi
sop: pengelolaan-kinerja
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  rencana_disetujui: true
  hasil_rapat: [rekomendasi-disetujui, lanjut-tanpa-perbaikan]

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
  laporan-kinerja: # setiap kali baris 16 dilalui
    - nomor: 027/96/LAP-KINERJA/PBJ/VII/2020
      tanggal: 2020-07-14
      jenis_laporan: triwulanan
      periode: Triwulan II Tahun 2020
      metode_analisis: perbandingan realisasi dengan target per indikator
      capaian:
        - {area: Efisiensi, indikator: Persentase penghematan terhadap HPS, target: "4%", realisasi: "4,6%", capaian: "115%", status: tercapai}
        - {area: Ketepatan waktu, indikator: Paket yang diumumkan sesuai jadwal RUP, target: "85%", realisasi: "82%", capaian: "96%", status: waktu terlampaui}
      analisis:
        - {uraian: penghematan tercapai karena HPS disusun dari sekurang-kurangnya tiga sumber harga}
        - {uraian: batas waktu pengumuman dua paket terlampaui karena perubahan anggaran}
      rekomendasi:
        - {uraian: Menyesuaikan jadwal dalam RUP segera setelah anggaran berubah, penanggung_jawab: PPK, waktu: Semester II Tahun 2020}
    - nomor: 027/140/LAP-KINERJA/PBJ/X/2020
      tanggal: 2020-10-13
      periode: Triwulan III Tahun 2020
      capaian:
        - {area: Ketepatan waktu, indikator: Paket yang diumumkan sesuai jadwal RUP, target: "85%", realisasi: "84%", capaian: "99%", status: belum tercapai}
      analisis: [{uraian: penyesuaian jadwal dalam RUP mengurangi keterlambatan pengumuman}]
      rekomendasi: [{uraian: Melanjutkan pemantauan bulanan, penanggung_jawab: Penanggung Jawab Kinerja, waktu: Triwulan IV Tahun 2020}]
  persetujuan-kinerja: # rencana pada baris 7, lalu rekomendasi pada baris 18
    - diminta: ya
      nomor: 027/43/SETUJU-KINERJA/PBJ/IV/2020
      tanggal: 2020-04-13
      target:
        - {area: Efisiensi, indikator: Persentase penghematan terhadap HPS, target: "4%"}
        - {area: Ketepatan waktu, indikator: Paket yang diumumkan sesuai jadwal RUP, target: "85%"}
    - {nomor: 027/98/SETUJU-KINERJA/PBJ/VII/2020, tanggal: 2020-07-17, tanggal_rapat: 2020-07-16}
  laporan-sosialisasi:
    diminta: ya
    nomor: 027/51/LAP-SOSIALISASI/PBJ/IV/2020
    tanggal: 2020-04-23
    jumlah_hadir: 6
    hasil_sosialisasi:
      - {uraian: rencana dan target kinerja telah disampaikan kepada ketiga perangkat daerah}
      - {uraian: setiap peserta telah berlatih mengisi template data kinerja}
    tindak_lanjut: [{uraian: Penanggung Jawab Kinerja memetakan area strategis ke paket pengadaan}]
