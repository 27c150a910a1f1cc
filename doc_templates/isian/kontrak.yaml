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
  penetapan_ppk: {sertakan: keputusan-ppk}
  keputusan_penandatangan: # PPK yang menandatangani tanpa keputusan tersendiri
    judul: keputusan penetapan PPK yang menandatangani kontrak
    tabel:
      baris:
        - bila: {keputusan_ppk: {ada: ya}, pejabat_penandatangan_kontrak.nip: {seperti: ppk.nip}, pejabat_penandatangan_kontrak.sk: {ada: tidak}}
          maka: "{keputusan_ppk}"
        - bila: {keputusan_ppk: {ada: ya}, pejabat_penandatangan_kontrak.nip: {seperti: ppk.nip}, pejabat_penandatangan_kontrak.sk: {seperti: ppk.sk}}
          maka: "{keputusan_ppk}"
