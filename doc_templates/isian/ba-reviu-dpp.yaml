# Isian naskah ba-reviu-dpp: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [reviu-dokumen-persiapan]
tanpa_keputusan_bila: [pelaksana-pemilihan]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
lanjutan: [perbedaan-pendapat-reviu]
premis:
  reviu-dokumen-persiapan: [lengkap, tidak-lengkap]
  perbedaan-pendapat-reviu: [tidak-ada, diperbaiki, {nilai: diterima, bercabang: ya}]
  cepat-syarat: [{nilai: terpenuhi, kecuali: ada_kekurangan}] # tender cepat tidak menanyakan hasil reviu
  spk-reviu: [lengkap]
  penunjukan-reviu: [lengkap]
isian:
  tempat: {judul: tempat reviu, tipe: teks}
  butir_reviu:
    judul: dokumen yang direviu
    tipe: daftar
    kolom:
      uraian: {judul: dokumen, tipe: teks}
      sesuai: {judul: hasil reviu, tipe: ya-tidak}
      catatan: {judul: catatan, tipe: paragraf, dinilai: true, wajib: false}
      tindak_lanjut: {judul: tindak lanjut, tipe: paragraf, dinilai: true, wajib: false}
turunan:
  # Yang pernah direviu direviu lagi; hasilnya tidak diambil alih.
  butir_reviu:
    setiap:
      dari: butir_reviu
      dengan: {lalu: sebelumnya.ba_reviu_dpp.butir_reviu}
      turunan:
        uraian: {pakai: {yang_ada: [lalu.uraian]}}
  butir_kurang: {judul: butir yang tidak sesuai, saring: {dari: butir_reviu, kolom: sesuai, sama: [false]}}
  banyak_kurang: {banyak: {dari: butir_kurang}}
  ada_kekurangan:
    judul: reviunya mencatat dokumen yang tidak sesuai
    tabel: {baris: [{bila: {banyak_kurang: {ada: ya, di_atas: 0}}, maka: true}]}
  sebutan_metode: {sertakan: metode-rencana}
