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
  periode: {pakai: {yang_ada: [sebelumnya.register_risiko.periode]}}
  terdaftar:
    judul: risiko dalam register
    setiap:
      dari: sebelumnya.register_risiko.risiko
      turunan:
        pemilik: {pakai: {yang_ada: [sebelumnya.register_risiko.unit]}}
        nilai_semula: {pakai: {yang_ada: [nilai]}}
  dikenal: {judul: risiko yang sudah dicatat, baris: {isi: [terdaftar, sebelumnya.laporan_konsolidasi_risiko.risiko]}}
  terakhir: {judul: risiko dalam naskah terakhir, pakai: {yang_ada: [sebelumnya.laporan_konsolidasi_risiko.risiko, terdaftar]}}
  risiko: # nilai akhir, hasil, dan usulnya dinilai setiap kali
    setiap:
      dari: risiko
      dengan: {lalu: terakhir}
      turunan:
        kode: {pakai: {yang_ada: [lalu.kode]}}
        # Baris asalnya dicari menurut kode; menurut letak hanya selama kodenya belum ada.
        senama: {saring: {dari: dikenal, kolom: kode, seperti: kode}}
        tanpa_nama: {tabel: {baris: [{bila: {kode: {ada: tidak}}, maka: 1}]}}
        sebaris: {baris: {isi: [lalu]}}
        seletak: {setiap: {dari: sebaris, bila_ada: tanpa_nama, turunan: {kode: {pakai: {yang_ada: [kode]}}}}}
        asal: {baris: {isi: [seletak, senama]}}
        kejadian: {pakai: {yang_ada: [asal.kejadian]}}
        pemilik: {pakai: {yang_ada: [asal.pemilik]}}
        nilai_semula: {pakai: {yang_ada: [asal.nilai_semula]}}
  risiko_dieskalasi: {judul: risiko yang dieskalasi, saring: {dari: risiko, kolom: usul, selain: [lanjut, ditolerir]}}
  dieskalasi:
    judul: risiko dieskalasi pada laporan sebelumnya
    tabel: {baris: [{bila: {keputusan.tindak_lanjut_risiko: eskalasi}, maka: true}, {maka: false}]}
