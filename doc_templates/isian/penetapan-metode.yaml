# Isian naskah penetapan-metode: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [metode-kualifikasi]
fakta: [metode_kualifikasi]
premis: {metode-kualifikasi: [prakualifikasi, pascakualifikasi]}
isian:
  tempat: {judul: tempat penetapan, tipe: teks}
  pertimbangan:
    judul: pertimbangan
    tipe: daftar
    kolom:
      uraian: {judul: pertimbangan, tipe: paragraf}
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
  sebutan_pemilihan: {sertakan: tender-atau-seleksi}
