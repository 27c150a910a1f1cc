# Isian naskah kontrak, surat perjanjian dengan syarat umum dan khususnya: lihat ../isian.yaml, yang memuat juga data kontrak yang dipakai bersama.

pelengkap:
  judul: Surat perjanjian dengan syarat umum dan syarat khususnya
  kapan: pada pelaksanaan-kontrak/9
  disebut: true
  menetapkan: {kontrak.bentuk: surat perjanjian}
kop: perangkat-daerah
mungkin: [kewajiban-jaminan-pelaksanaan]
premis:
  ketersediaan-anggaran: [tersedia]
  kontrak-anggaran: [tersedia]
  kontrak-bentuk: [surat-perjanjian]
turunan:
  cacat_mutu: {sertakan: cacat-mutu}
  syarat: {sertakan: perjanjian}
  # Jaminan pemeliharaan baru ada pada serah terima, dan tidak boleh mengubah kontrak yang sudah ditandatangani.
  jaminan_kontrak: {judul: jaminan, saring: {dari: kontrak.jaminan, kolom: jenis, selain: [pemeliharaan]}}
