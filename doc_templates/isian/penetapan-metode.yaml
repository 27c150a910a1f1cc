# Isian naskah penetapan-metode: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [metode-kualifikasi]
fakta: [metode_kualifikasi, katalog_elektronik]
premis: {metode-kualifikasi: [prakualifikasi, pascakualifikasi]}
isian:
  tempat: {judul: tempat penetapan, tipe: teks}
  pertimbangan:
    judul: pertimbangan
    tipe: daftar
    kolom:
      uraian: {judul: pertimbangan, tipe: paragraf}
  katalog:
    judul: ketersediaan dalam katalog elektronik
    tipe: pilihan
    pilihan: [tidak tersedia, tersedia tetapi dikecualikan, tersedia]
    wajib: false
    dapat_diduga: true
  metode_evaluasi: {judul: metode evaluasi penawaran, tipe: teks}
  metode_penyampaian: {judul: metode penyampaian penawaran, tipe: pilihan, pilihan: [Satu file, Dua file, Dua tahap]}
  bobot_teknis: {judul: bobot penawaran teknis dalam persen, tipe: bilangan}
  ambang_teknis: {judul: ambang batas nilai teknis, tipe: bilangan, wajib: false}
  unsur_teknis: {judul: unsur penilaian teknis dan bobotnya, tipe: paragraf, wajib: false}
turunan: # cara menilai yang lazim: lihat `penilaian` dalam ../isian.yaml
  metode_evaluasi: {pakai: {yang_ada: [penilaian.metode_evaluasi]}}
  metode_penyampaian: {pakai: {yang_ada: [penilaian.metode_penyampaian]}}
  bobot_teknis: {pakai: {yang_ada: [penilaian.bobot_teknis]}}
  tempat: {cadangan: true, pakai: {yang_ada: [sebelumnya.ba_reviu_dpp.tempat]}}
  jawaban_katalog: # hukum nasional sudah menanyakannya; dugaan tidak pernah dicetak
    tabel:
      baris:
        - {bila: {fakta.katalog_elektronik: {ada: ya, sama: [tidak-tersedia]}}, maka: tidak tersedia}
        - {bila: {fakta.katalog_elektronik: {ada: ya, sama: [tersedia-tetapi-dikecualikan]}}, maka: tersedia tetapi dikecualikan}
        - {bila: {katalog: {ada: ya}}, maka: "{katalog}"}
        - {bila: {tanggal: {ada: ya, sejak: 2025-04-30}}, maka: belum dijawab, menduga: {katalog: tidak tersedia}}
        - {maka: belum dijawab}
  sebutan_pemilihan: {sertakan: tender-atau-seleksi}
