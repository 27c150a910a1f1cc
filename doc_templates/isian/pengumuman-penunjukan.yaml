# Isian naskah pengumuman-penunjukan: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [penunjukan-kriteria]
mungkin: [pelaksana-pemilihan, kewajiban-hps]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
