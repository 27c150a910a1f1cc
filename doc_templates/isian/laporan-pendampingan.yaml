# Isian naskah laporan-pendampingan: lihat ../isian.yaml untuk arti kuncinya.
# Ditandatangani yang ditugaskan dalam surat tugas pendampingan.

atas_permintaan: ya
premis: {pendampingan-hps: [diperlukan]}
isian:
  hasil_pendampingan:
    judul: hasil pendampingan
    tipe: daftar
    dinilai: true
    kolom:
      uraian: {judul: hasil pendampingan, tipe: paragraf}
  saran:
    judul: saran kepada PPK
    tipe: daftar
    wajib: false
    dinilai: true
    kolom:
      uraian: {judul: saran, tipe: paragraf}
turunan:
  petugas: {judul: pengelola pengadaan yang ditugaskan, baris: {isi: [sebelumnya.surat_tugas_pendampingan.petugas]}}
