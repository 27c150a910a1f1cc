# Isian naskah sk-tim-swakelola: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
keputusan: [swakelola-tipe]
premis: {swakelola-tipe: [i, ii, iii, iv]}
isian:
  sk_pelaksana: {judul: nomor dan tanggal keputusan penetapan Tim Pelaksana, tipe: teks} # tipe II dan III
  sk_pelaksana_tanggal: {judul: tanggal keputusan penetapan Tim Pelaksana, tipe: tanggal, wajib: false}
turunan:
  diktum: {sertakan: diktum-tambahan}
