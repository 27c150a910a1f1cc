# Isian naskah ba-pembatalan: lihat ../isian.yaml untuk arti kuncinya.

pelengkap:
  judul: Berita acara pembatalan pengadaan
  kapan: "pada pelaksanaan-kontrak/8, bila anggaran tidak tersedia"
  dipicu: {ketersediaan-anggaran: [tidak-tersedia], kontrak-anggaran: [tidak-tersedia]}
  diminta: tidak
kop: perangkat-daerah
mungkin: [kontrak-reviu]
isian:
  keterangan: {judul: keterangan lain, tipe: paragraf, wajib: false}
