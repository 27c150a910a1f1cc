# Isian naskah laporan-kinerja: lihat ../isian.yaml untuk arti kuncinya.
# Dibuat setiap kali baris 16 dilalui, dan sekali lagi pada baris 18 bila indikator selesai: isi dengan daftar.

mungkin: [tindak-lanjut-kinerja]
premis: {tindak-lanjut-kinerja: [rekomendasi-disetujui, indikator-selesai]}
isian:
  jenis_laporan: {judul: frekuensi pelaporan, tipe: pilihan, pilihan: [bulanan, triwulanan, semesteran, tahunan]}
  periode: {judul: periode, tipe: teks}
  metode_analisis: {judul: metode analisis, tipe: teks}
  tanggal_rapat: {judul: tanggal rapat dengan pimpinan, tipe: tanggal}
  capaian:
    judul: capaian indikator
    tipe: daftar
    kolom:
      area: {judul: area strategis, tipe: teks}
      indikator: {judul: indikator, tipe: teks}
      target: {judul: target, tipe: teks}
      realisasi: {judul: realisasi, tipe: teks}
      capaian: {judul: capaian, tipe: teks}
      status: {judul: status, tipe: pilihan, dinilai: true, pilihan: [tercapai, belum tercapai, waktu terlampaui]}
  analisis:
    judul: analisis
    tipe: daftar
    kolom:
      uraian: {judul: hasil analisis, tipe: paragraf}
  rekomendasi:
    judul: rekomendasi
    tipe: daftar
    kolom:
      uraian: {judul: rekomendasi, tipe: paragraf}
      penanggung_jawab: {judul: penanggung jawab, tipe: teks}
      waktu: {judul: waktu pelaksanaan, tipe: teks}
turunan:
  capaian_selesai: {judul: indikator yang selesai, saring: {dari: capaian, kolom: status, selain: [belum tercapai]}}
