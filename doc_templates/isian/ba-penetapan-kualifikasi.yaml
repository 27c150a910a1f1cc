# Isian naskah ba-penetapan-kualifikasi: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [kuorum-lulus]
fakta: [jumlah_lulus]
parameter: [kuorum_lulus]
lanjutan: [prakualifikasi-ulang]
premis:
  kuorum-lulus: [terpenuhi, gagal]
  prakualifikasi-ulang: [gagal, {nilai: dilanjutkan, bercabang: ya}, {nilai: penunjukan-langsung, bercabang: ya}]
isian:
  tempat: {judul: tempat penetapan, tipe: teks}
turunan:
  peserta_lulus: {judul: peserta yang lulus, saring: {dari: peserta_pembuktian, kolom: pembuktian.sesuai, selain: [false]}}
