# Isian naskah sp-perbaikan-administrasi: lihat ../isian.yaml untuk arti kuncinya.

atas_permintaan: ya
kop: perangkat-daerah
premis: {pemeriksaan-administratif: [tidak-sesuai]}
isian:
  kekurangan:
    judul: dokumen yang harus diperbaiki
    tipe: daftar
    kolom:
      dokumen: {judul: dokumen yang harus diperbaiki, tipe: paragraf}
      catatan: {judul: catatan pemeriksa, tipe: paragraf, wajib: false}
  batas_perbaikan: {judul: batas waktu perbaikan, tipe: tanggal}
turunan:
  temuan_pemeriksa: {sertakan: kekurangan-administrasi}
  kekurangan:
    setiap:
      dari: kekurangan
      dengan: {temuan: kurang}
      turunan:
        dokumen: {pakai: {yang_ada: [temuan.dokumen]}}
        catatan: {pakai: {yang_ada: [temuan.catatan]}}
  kepada_diri_sendiri: # dibaca pemeriksaan
    tabel: {baris: [{bila: {penetap.nip: {ada: ya, seperti: pejabat_penandatangan_kontrak.nip}}, maka: 1}, {maka: 0}]}
