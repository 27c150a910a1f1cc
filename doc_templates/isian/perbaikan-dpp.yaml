# Isian naskah perbaikan-dpp: lihat ../isian.yaml untuk arti kuncinya.

atas_permintaan: ya
kop: perangkat-daerah
premis: {reviu-dokumen-persiapan: [tidak-lengkap]}
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  perbaikan:
    judul: perbaikan yang dilakukan
    tipe: daftar
    kolom:
      dokumen: {judul: dokumen yang diperbaiki, tipe: paragraf}
      catatan: {judul: catatan reviu, tipe: paragraf, wajib: false}
      tindakan: {judul: perbaikan yang dilakukan, tipe: paragraf, dinilai: true}
turunan:
  kurang: {judul: dokumen yang tidak sesuai, saring: {dari: sebelumnya.ba_reviu_dpp.butir_reviu, kolom: sesuai, sama: [false]}}
  perbaikan:
    setiap:
      dari: perbaikan
      dengan: {temuan: kurang}
      turunan:
        dokumen: {pakai: {yang_ada: [temuan.uraian]}}
        catatan: {pakai: {yang_ada: [temuan.catatan]}}
  banyak_diminta: {judul: banyaknya dokumen yang tidak sesuai, banyak: {dari: kurang}}
  banyak_dijawab: {judul: banyaknya perbaikan yang dilaporkan, banyak: {dari: perbaikan}}
