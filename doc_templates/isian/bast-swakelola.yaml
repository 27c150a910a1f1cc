# Isian naskah bast-swakelola: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
keputusan: [swakelola-tipe]
premis: {swakelola-hasil: [sesuai]}
isian:
  keluaran: {judul: hasil yang diserahkan, tipe: paragraf}
  catatan: {judul: catatan, tipe: paragraf, wajib: false}
turunan:
  keluaran: {pakai: {yang_ada: [sebelumnya.kak_swakelola.keluaran]}}
  biaya: {judul: belanja seluruhnya, jumlah: {dari: sebelumnya.laporan_swakelola, kolom: belanja_periode}}
