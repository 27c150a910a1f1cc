# Isian naskah surat-edaran-kinerja: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [persetujuan-rencana-kinerja]
premis: {persetujuan-rencana-kinerja: [disetujui]}
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  tahun: {judul: tahun kinerja, tipe: jumlah}
  tujuan:
    judul: tujuan pengelolaan kinerja
    tipe: daftar
    kolom:
      uraian: {judul: tujuan, tipe: paragraf}
  jadwal:
    judul: jadwal
    tipe: daftar
    kolom:
      kegiatan: {judul: kegiatan, tipe: paragraf}
      waktu: {judul: waktu, tipe: teks}
      pelaksana: {judul: pelaksana, tipe: teks}
  kewajiban:
    judul: kewajiban perangkat daerah
    tipe: daftar
    kolom:
      uraian: {judul: kewajiban, tipe: paragraf}
  kepada:
    judul: perangkat daerah yang dituju
    tipe: daftar
    kolom:
      perangkat_daerah: {judul: nama perangkat daerah, tipe: teks}
