# Isian naskah ba-periksa-administratif: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [pemeriksaan-administratif]
keputusan_setara: {pemeriksaan-administratif: kontrak-administrasi}
kop: perangkat-daerah
premis:
  pemeriksaan-administratif: [sesuai]
  kontrak-administrasi: [sesuai]
isian:
  tempat: {judul: tempat pemeriksaan, tipe: teks}
  perbaikan: {judul: nomor dan tanggal surat perbaikan administrasi, tipe: teks, wajib: false}
  perbaikan_tanggal: {judul: tanggal surat perbaikan administrasi, tipe: tanggal, wajib: false}
  hasil_tahap:
    judul: hasil pemeriksaan setiap tahap
    tipe: daftar
    kolom:
      uraian: {judul: tahap pengadaan, tipe: teks}
      hasil: {judul: hasil pemeriksaan, tipe: paragraf, dinilai: true}
turunan:
  hasil_tahap:
    setiap:
      dari: hasil_tahap
      dengan: {lalu: sebelumnya.ba_periksa_administratif.hasil_tahap}
      turunan:
        uraian: {pakai: {yang_ada: [lalu.uraian]}}
  butir_diperbaiki: {saring: {dari: sebelumnya.perbaikan_administrasi.perbaikan, kolom: dokumen, ada: true}} # bukan dari templat kantor yang senama
  banyak_diperbaiki: {banyak: {dari: butir_diperbaiki}}
  perbaikan:
    tabel:
      baris:
        - bila: {banyak_diperbaiki: {ada: ya, di_atas: 0}, sebelumnya.perbaikan_administrasi.nomor: {ada: ya}}
          maka: "{sebelumnya.perbaikan_administrasi.nomor}"
  perbaikan_tanggal: # bukan bagi surat lain yang nomornya diketik
    tabel:
      baris:
        - bila: {perbaikan: {ada: ya, seperti: sebelumnya.perbaikan_administrasi.nomor}, sebelumnya.perbaikan_administrasi.tanggal: {ada: ya}}
          maka: "{sebelumnya.perbaikan_administrasi.tanggal}"
