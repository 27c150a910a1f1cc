# Isian naskah ba-pembahasan-perselisihan: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [pembahasan-perselisihan]
premis: {pembahasan-perselisihan: [sepakat, tidak-sepakat]}
isian:
  tempat: {judul: tempat pembahasan, tipe: teks}
  perselisihan:
    judul: pokok perselisihan
    tipe: daftar
    kolom:
      uraian: {judul: pokok perselisihan, tipe: paragraf}
      pendapat_pejabat: {judul: pendapat Pejabat Penandatangan Kontrak, tipe: paragraf}
      pendapat_pokja: {judul: pendapat Pokja Pemilihan, tipe: paragraf}
  kesepakatan: # hanya dicetak bila sepakat
    judul: kesepakatan
    tipe: daftar
    kolom:
      uraian: {judul: butir kesepakatan, tipe: paragraf}
