# Isian naskah ba-penetapan-kualifikasi: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [kuorum-lulus]
fakta: [jumlah_lulus]
parameter: [kuorum_lulus]
lanjutan: [prakualifikasi-ulang, tindak-lanjut-prakualifikasi]
dilewati: {tindak-lanjut-prakualifikasi: [penyampaian-ulang]} # data kualifikasinya tidak dapat diunduh
premis:
  kuorum-lulus: [terpenuhi, gagal]
  prakualifikasi-ulang: [gagal, {nilai: dilanjutkan, bercabang: ya}, {nilai: penunjukan-langsung, bercabang: ya}]
isian:
  tempat: {judul: tempat penetapan, tipe: teks}
turunan:
  peserta_lulus: {judul: peserta yang lulus, saring: {dari: peserta_pembuktian, kolom: pembuktian.sesuai, selain: [false]}}
  sebutan_pemilihan: {sertakan: tender-atau-seleksi}
  sebutan_daftar:
    judul: sebutan daftar peserta yang lulus
    tabel: {baris: [{bila: {jenis_paket: {ada: ya, sama: [konsultansi]}}, maka: daftar pendek}, {maka: daftar peserta}]}
  daftar_ditetapkan:
    judul: pemilihan dilanjutkan dengan peserta yang lulus
    tabel:
      baris:
        - {bila: {keputusan.kuorum_lulus: terpenuhi}, maka: true}
        - {bila: {keputusan.prakualifikasi_ulang: dilanjutkan}, maka: true}
        - {maka: false}
  peserta_dibuktikan: {sertakan: pembuktian}
