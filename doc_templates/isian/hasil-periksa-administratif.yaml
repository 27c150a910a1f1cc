# Isian naskah hasil-periksa-administratif: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [pemeriksaan-administratif]
keputusan_setara: {pemeriksaan-administratif: kontrak-administrasi}
kop: perangkat-daerah
premis:
  pemeriksaan-administratif: [sesuai, tidak-sesuai]
  kontrak-administrasi: [sesuai, tidak-sesuai]
isian:
  perbaikan: {judul: nomor dan tanggal surat perbaikan administrasi, tipe: teks, wajib: false}
  perbaikan_tanggal: {judul: tanggal surat perbaikan administrasi, tipe: tanggal, wajib: false}
  dokumen_diperiksa:
    judul: dokumen yang diperiksa
    tipe: daftar
    kolom:
      tahap: {judul: tahap pengadaan, tipe: teks}
      dokumen: {judul: nama dokumen, tipe: paragraf}
      ada: {judul: ada atau tidak, tipe: ya-tidak}
      sesuai: {judul: kesesuaian, tipe: ya-tidak}
      catatan: {judul: catatan, tipe: paragraf, dinilai: true, wajib: false}
turunan:
  dokumen_diperiksa:
    setiap:
      dari: dokumen_diperiksa
      dengan: {lalu: sebelumnya.hasil_periksa_administratif.dokumen_diperiksa}
      turunan:
        tahap: {pakai: {yang_ada: [lalu.tahap]}}
        dokumen: {pakai: {yang_ada: [lalu.dokumen]}}
  butir_diperbaiki: {saring: {dari: sebelumnya.perbaikan_administrasi.perbaikan, kolom: dokumen, ada: true}} # bukan dari templat kantor yang senama
  banyak_diperbaiki: {banyak: {dari: butir_diperbaiki}}
  perbaikan: # pemeriksaan pertama mendahului setiap perbaikan, juga yang sehari dengannya
    tabel:
      baris:
        - bila: {naskah_ke: {di_atas: 1}, banyak_diperbaiki: {ada: ya, di_atas: 0}, sebelumnya.perbaikan_administrasi.nomor: {ada: ya}}
          maka: "{sebelumnya.perbaikan_administrasi.nomor}"
  perbaikan_tanggal: # bukan bagi surat lain yang nomornya diketik
    tabel:
      baris:
        - bila: {perbaikan: {ada: ya, seperti: sebelumnya.perbaikan_administrasi.nomor}, sebelumnya.perbaikan_administrasi.tanggal: {ada: ya}}
          maka: "{sebelumnya.perbaikan_administrasi.tanggal}"
