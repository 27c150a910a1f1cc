# Isian naskah sk-pokja: lihat ../isian.yaml untuk arti kuncinya.

isian:
  beban_biaya: {judul: pembebanan biaya, tipe: teks}
  tugas:
    judul: tugas Pokja
    tipe: daftar
    kolom:
      uraian: {judul: uraian tugas, tipe: paragraf}
turunan:
  diktum: {sertakan: diktum-tambahan}
  beban_biaya: {pakai: {yang_ada: [sumber_dana]}}
