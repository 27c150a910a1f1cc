# Isian naskah ba-pembuktian: lihat ../isian.yaml untuk arti kuncinya.

di_luar_baris:
  judul: Berita acara hasil pembuktian kualifikasi
  kapan: pada pascakualifikasi, setelah evaluasi penawaran dan sebelum pemenang ditetapkan
  sesudah: {metode-kualifikasi: [pascakualifikasi], kuorum-penawaran: [terpenuhi, kurang]}
keputusan: [kuorum-lulus]
mungkin: [metode-kualifikasi, pernyataan-gagal]
fakta: [jumlah_lulus, sebab_gagal]
parameter: [kuorum_lulus]
tanpa_keputusan_bila: [pelaksana-pemilihan]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
lanjutan: [prakualifikasi-ulang, tindak-lanjut-prakualifikasi]
dilewati: {tindak-lanjut-prakualifikasi: [penyampaian-ulang]} # data kualifikasinya tidak dapat diunduh
premis:
  kuorum-lulus: [terpenuhi, {nilai: gagal, tiada_bila: tanpa_calon}]
  prakualifikasi-ulang: [gagal, {nilai: dilanjutkan, bercabang: ya}, {nilai: penunjukan-langsung, bercabang: ya}]
  kuorum-penawaran: [{nilai: terpenuhi, tiada_bila: semua_gugur_dahulu}, {nilai: kurang, tiada_bila: semua_gugur_dahulu}]
  kuorum-penawaran-perpanjangan: [terpenuhi]
  pernyataan-gagal: [tidak-gagal, {nilai: pokja, tiada_bila: tanpa_calon}, {nilai: pa-kpa, tiada_bila: tanpa_calon}]
  spk-pembuktian: [perlu]
  cepat-verifikasi: [lulus]
isian:
  tempat: {judul: tempat pembuktian, tipe: teks}
turunan:
  tempat: {cadangan: true, pakai: {yang_ada: [sebelumnya.ba_evaluasi.tempat]}}
  sisa_penawaran: {sertakan: tanpa-pemenang}
  peserta_dibuktikan: {sertakan: pembuktian}
  semua_gugur_dahulu:
    judul: semua penawaran gugur sebelum pembuktian
    tabel:
      baris:
        - {bila: {banyak_terbukti: {ada: ya, di_atas: 0}}, maka: false}
        - maka: "{tanpa_pemenang}"
  tanpa_calon: # sesudah pemilihannya gagal, hanya hasil yang dicatat yang menunjukkan bahwa pembuktian terjadi
    judul: tidak ada peserta yang sampai pada pembuktian
    tabel:
      baris:
        - {bila: {pemilih: {ada: ya}}, maka: false}
        - {bila: {fakta.sebab_gagal: {ada: ya, sama: [penawaran-tidak-dapat-diunduh]}}, maka: true}
        - {bila: {ada_pembuktian: tidak}, maka: true}
        - {bila: {banyak_terbukti: {ada: ya, di_atas: 0}}, maka: false}
        - {bila: {keputusan.pernyataan_gagal: [pokja, pa-kpa]}, maka: true}
        - {bila: {keputusan.metode_kualifikasi: pascakualifikasi}, maka: "{semua_gugur_dahulu}"}
        - maka: false
