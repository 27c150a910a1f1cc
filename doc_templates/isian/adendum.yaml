# Isian naskah adendum: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [adendum]
mungkin: [persetujuan-adendum]
fakta: [perubahan_dokumen]
premis: {persetujuan-adendum: [disetujui]}
isian:
  tempat: {judul: tempat, tipe: teks}
  nomor_adendum: {judul: nomor urut adendum, tipe: teks}
  perubahan:
    judul: perubahan dokumen
    tipe: daftar
    kolom:
      bagian: {judul: bagian dokumen, tipe: teks}
      semula: {judul: semula, tipe: paragraf}
      menjadi: {judul: menjadi, tipe: paragraf}
  perubahan_jadwal:
    judul: perubahan jadwal
    tipe: daftar
    wajib: false
    kolom:
      tahapan: {judul: tahapan, tipe: teks}
      semula: {judul: semula, tipe: teks}
      menjadi: {judul: menjadi, tipe: teks}
turunan:
  nomor_adendum: {nilai: naskah_ke}
  perubahan: {pakai: {yang_ada: [sebelumnya.usulan_perubahan.perubahan]}}
