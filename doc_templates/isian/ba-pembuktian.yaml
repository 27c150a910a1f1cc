# Isian naskah ba-pembuktian: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [kuorum-lulus]
fakta: [jumlah_lulus]
parameter: [kuorum_lulus]
tanpa_keputusan_bila: [pelaksana-pemilihan]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
isian:
  tempat: {judul: tempat pembuktian, tipe: teks}
