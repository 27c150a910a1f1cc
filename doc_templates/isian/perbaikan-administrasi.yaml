# Isian naskah perbaikan-administrasi: lihat ../isian.yaml untuk arti kuncinya.

atas_permintaan: ya
kop: perangkat-daerah
premis: {pemeriksaan-administratif: [tidak-sesuai]}
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  perbaikan:
    judul: perbaikan yang dilakukan
    tipe: daftar
    kolom:
      dokumen: {judul: dokumen yang diperbaiki, tipe: paragraf}
      catatan: {judul: catatan pemeriksa, tipe: paragraf, wajib: false}
      tindakan: {judul: perbaikan yang dilakukan, tipe: paragraf, dinilai: true}
turunan:
  temuan_pemeriksa: {sertakan: kekurangan-administrasi}
  banyak_diminta: {judul: banyaknya perbaikan yang diperintahkan, banyak: {dari: sebelumnya.sp_perbaikan_administrasi.kekurangan}}
  perbaikan:
    setiap:
      dari: perbaikan
      dengan: {temuan: kurang}
      turunan:
        dokumen: {pakai: {yang_ada: [temuan.dokumen]}}
        catatan: {pakai: {yang_ada: [temuan.catatan]}}
  banyak_dijawab: {judul: banyaknya perbaikan yang dilaporkan, banyak: {dari: perbaikan}}
