# Isian naskah register-risiko: lihat ../isian.yaml untuk arti kuncinya.
# Register yang sama dibuat tiga kali dan bertambah isinya (baris 2, baris 3, baris 5): isi dengan daftar. `tahap` dan kolom yang
# belum dicetak pada suatu tahap boleh dikosongkan.

mungkin: [penanganan-risiko]
premis: {penanganan-risiko: [ditangani]}
isian:
  tahap: {judul: tahap register, tipe: pilihan, pilihan: [identifikasi, analisis]}
  unit: {judul: unit pemilik risiko, tipe: teks}
  penugasan: {judul: penugasan, tipe: paragraf}
  periode: {judul: periode, tipe: teks}
  kriteria: {judul: kriteria dampak dan probabilitas, tipe: teks}
  risiko:
    judul: risiko
    tipe: daftar
    kolom:
      kode: {judul: kode risiko, tipe: teks}
      kejadian: {judul: kejadian risiko, tipe: paragraf}
      penyebab: {judul: penyebab, tipe: paragraf}
      dampak: {judul: dampak, tipe: paragraf}
      probabilitas: {judul: probabilitas, tipe: jumlah}
      tingkat_dampak: {judul: tingkat dampak, tipe: jumlah}
      nilai: {judul: nilai risiko, tipe: jumlah}
      pengendalian: {judul: pengendalian yang ada, tipe: paragraf}
      peringkat: {judul: peringkat risiko, tipe: jumlah}
      prioritas: {judul: skala prioritas, tipe: teks}
      analisis_penyebab: {judul: analisis penyebab, tipe: paragraf}
      respons: {judul: respons risiko, tipe: paragraf}
