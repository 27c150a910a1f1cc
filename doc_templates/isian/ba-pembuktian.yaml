# Isian naskah ba-pembuktian: lihat ../isian.yaml untuk arti kuncinya.

di_luar_baris:
  judul: Berita acara hasil pembuktian kualifikasi
  kapan: pada pascakualifikasi, setelah evaluasi penawaran dan sebelum pemenang ditetapkan
  sesudah: {metode-kualifikasi: [pascakualifikasi], kuorum-penawaran: [terpenuhi, kurang]}
keputusan: [kuorum-lulus]
mungkin: [metode-kualifikasi]
fakta: [jumlah_lulus]
parameter: [kuorum_lulus]
tanpa_keputusan_bila: [pelaksana-pemilihan]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
lanjutan: [prakualifikasi-ulang]
premis:
  kuorum-lulus: [terpenuhi, gagal]
  prakualifikasi-ulang: [gagal, {nilai: dilanjutkan, bercabang: ya}, {nilai: penunjukan-langsung, bercabang: ya}]
  kuorum-penawaran-perpanjangan: [terpenuhi]
  spk-pembuktian: [perlu]
  cepat-verifikasi: [lulus]
isian:
  tempat: {judul: tempat pembuktian, tipe: teks}
turunan:
  tempat: {cadangan: true, pakai: {yang_ada: [sebelumnya.ba_evaluasi.tempat]}}
