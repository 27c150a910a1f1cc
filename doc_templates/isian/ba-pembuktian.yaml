# Isian naskah ba-pembuktian: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [kuorum-lulus]
fakta: [jumlah_lulus]
parameter: [kuorum_lulus]
tanpa_keputusan_bila: [pelaksana-pemilihan]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
lanjutan: [prakualifikasi-ulang]
premis:
  kuorum-lulus: [terpenuhi, gagal]
  prakualifikasi-ulang: [gagal, {nilai: dilanjutkan, bercabang: ya}, {nilai: penunjukan-langsung, bercabang: ya}]
  spk-pembuktian: [perlu]
  cepat-verifikasi: [lulus]
isian:
  tempat: {judul: tempat pembuktian, tipe: teks}
