# Isian naskah persetujuan-kinerja: lihat ../isian.yaml untuk arti kuncinya.
# Baris 7 menyetujui rencana kinerja, dan baris 18 rekomendasi perbaikan: bila lebih dari sekali, isi dengan daftar.

atas_permintaan: ya
mungkin: [tindak-lanjut-kinerja]
premis:
  persetujuan-rencana-kinerja: [disetujui]
  tindak-lanjut-kinerja: [rekomendasi-disetujui]
isian:
  tahun: {judul: tahun kinerja, tipe: jumlah}
  target:
    judul: target yang disetujui
    tipe: daftar
    kolom:
      area: {judul: area strategis, tipe: teks}
      indikator: {judul: indikator, tipe: teks}
      target: {judul: target, tipe: teks}
  tanggal_rapat: {judul: tanggal rapat dengan pimpinan, tipe: tanggal}
  rekomendasi:
    judul: rekomendasi yang disetujui
    tipe: daftar
    kolom:
      uraian: {judul: rekomendasi, tipe: paragraf}
      penanggung_jawab: {judul: penanggung jawab, tipe: teks}
      waktu: {judul: waktu pelaksanaan, tipe: teks}
  catatan: {judul: catatan pada persetujuan, tipe: paragraf, dinilai: true, wajib: false}
turunan:
  tahun: {cadangan: true, tahun: {dari: tanggal}}
  rekomendasi: {pakai: {yang_ada: [sebelumnya.laporan_kinerja.rekomendasi]}}
