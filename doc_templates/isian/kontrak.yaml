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
  # Begitu pula tambahan atau pengganti yang baru berlaku, atau baru diterima, sesudah tanggal kontrak.
  jaminan_bertanda:
    setiap:
      dari: kontrak.jaminan
      turunan:
        saat:
          tabel:
            baris:
              - {bila: {sifat: {ada: ya}, mulai: {ada: ya}, tanggal: {ada: ya, sebelum: mulai}}, maka: kemudian}
              - {bila: {sifat: {ada: ya}, tanggal_diterima: {ada: ya}, tanggal: {ada: ya, sebelum: tanggal_diterima}}, maka: kemudian}
              - maka: sudah ada
  jaminan_sudah_ada: {saring: {dari: jaminan_bertanda, kolom: saat, selain: [kemudian]}}
  jaminan_kontrak: {judul: jaminan, saring: {dari: jaminan_sudah_ada, kolom: jenis, selain: [pemeliharaan]}}
  penetapan_ppk: {sertakan: keputusan-ppk}
  keputusan_penandatangan: # PPK yang menandatangani tanpa keputusan tersendiri
    judul: keputusan penetapan PPK yang menandatangani kontrak
    tabel:
      baris:
        - bila: {keputusan_ppk: {ada: ya}, pejabat_penandatangan_kontrak.nip: {seperti: ppk.nip}, pejabat_penandatangan_kontrak.sk: {ada: tidak}}
          maka: "{keputusan_ppk}"
        - bila: {keputusan_ppk: {ada: ya}, pejabat_penandatangan_kontrak.nip: {seperti: ppk.nip}, pejabat_penandatangan_kontrak.sk: {seperti: ppk.sk}}
          maka: "{keputusan_ppk}"
