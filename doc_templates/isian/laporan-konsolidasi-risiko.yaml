# Isian naskah laporan-konsolidasi-risiko: lihat ../isian.yaml untuk arti kuncinya.
# Dibuat setiap kali baris 10 dilalui: bila lebih dari sekali, isi dengan daftar.

mungkin: [tindak-lanjut-risiko, keputusan-eskalasi]
premis:
  tindak-lanjut-risiko: [lanjut, eskalasi]
  keputusan-eskalasi: [penanganan-lanjutan]
isian:
  periode: {judul: periode, tipe: teks}
  ringkasan: {judul: ringkasan, tipe: paragraf}
  risiko:
    judul: risiko
    tipe: daftar
    kolom:
      kode: {judul: kode risiko, tipe: teks}
      kejadian: {judul: kejadian risiko, tipe: paragraf}
      pemilik: {judul: pemilik risiko, tipe: teks}
      nilai_semula: {judul: nilai semula, tipe: jumlah}
      nilai_akhir: {judul: nilai akhir, tipe: jumlah}
      hasil: {judul: hasil penanganan, tipe: paragraf}
      usul: {judul: usul keputusan, tipe: pilihan, pilihan: [lanjut, eskalasi, ditolerir]}
      alasan: {judul: alasan usul, tipe: paragraf}
  catatan:
    judul: catatan hasil analisis
    tipe: daftar
    kolom:
      uraian: {judul: catatan, tipe: paragraf}
turunan:
  risiko_dieskalasi: {judul: risiko yang dieskalasi, saring: {dari: risiko, kolom: usul, selain: [lanjut, ditolerir]}}
