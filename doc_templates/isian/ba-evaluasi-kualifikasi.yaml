# Isian naskah ba-evaluasi-kualifikasi: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [kuorum-peserta]
mungkin: [kuorum-peserta-perpanjangan]
fakta: [jumlah_peserta, jumlah_peserta_perpanjangan]
parameter: [kuorum_peserta]
lanjutan: [tindak-lanjut-prakualifikasi]
dilewati: {tindak-lanjut-prakualifikasi: [penyampaian-ulang]} # data kualifikasinya tidak dapat diunduh
premis:
  kuorum-peserta: [terpenuhi, kurang]
  kuorum-peserta-perpanjangan: [terpenuhi]
isian:
  tempat: {judul: tempat evaluasi, tipe: teks}
  persyaratan:
    judul: persyaratan yang dievaluasi
    tipe: daftar
    kolom:
      uraian: {judul: persyaratan, tipe: paragraf}
turunan:
  tenggat: {sertakan: tenggat-kualifikasi}
  peserta_dibuktikan: {sertakan: pembuktian}
