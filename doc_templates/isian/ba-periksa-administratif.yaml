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
