# Isian naskah rencana-penanganan: lihat ../isian.yaml untuk arti kuncinya.
# Dibuat setiap kali baris 6 dilalui: bila lebih dari sekali, isi dengan daftar. Risikonya diusulkan dari register terakhir.

atas_permintaan: ya
premis: {penanganan-risiko: [ditangani]}
isian:
  unit: {judul: unit pemilik risiko, tipe: teks}
  periode: {judul: periode, tipe: teks}
  risiko:
    judul: risiko yang ditangani
    tipe: daftar
    kolom:
      kode: {judul: kode risiko, tipe: teks}
      kejadian: {judul: kejadian risiko, tipe: paragraf}
      prioritas: {judul: skala prioritas, tipe: teks}
      tindakan: {judul: tindakan penanganan, tipe: paragraf}
      penanggung_jawab: {judul: penanggung jawab, tipe: teks}
      batas_waktu: {judul: batas waktu, tipe: tanggal}
turunan:
  unit: {pakai: {yang_ada: [sebelumnya.register_risiko.unit]}}
  periode: {pakai: {yang_ada: [sebelumnya.register_risiko.periode]}}
  terdaftar: {judul: risiko dalam register, baris: {isi: [sebelumnya.register_risiko.risiko]}}
  risiko:
    setiap:
      dari: risiko
      dengan: {lalu: terdaftar}
      turunan:
        kode: {pakai: {yang_ada: [lalu.kode]}}
        senama: {saring: {dari: terdaftar, kolom: kode, seperti: kode}}
        kejadian: {pakai: {yang_ada: [senama.kejadian]}}
        prioritas: {pakai: {yang_ada: [senama.prioritas]}}
