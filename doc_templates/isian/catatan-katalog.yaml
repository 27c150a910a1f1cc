# Isian naskah catatan-katalog: lihat ../isian.yaml untuk arti kuncinya.

pelengkap:
  judul: Catatan pesanan katalog yang tidak disepakati
  kapan: setiap kali pesanan dalam katalog elektronik tidak disepakati
  dipicu: {katalog-kesepakatan: [tidak-sepakat]}
  diminta: tidak
kop: perangkat-daerah
isian:
  penyedia_katalog: {judul: nama penyedia yang tidak sepakat, tipe: teks}
  keterangan: {judul: keterangan lain, tipe: paragraf, wajib: false}
