# Isian naskah register-risiko: lihat ../isian.yaml untuk arti kuncinya.
# Register yang sama dibuat tiga kali dan bertambah isinya (baris 2, baris 3, baris 5): isi dengan daftar. Yang sudah ada dalam
# register sebelumnya diusulkan dari sana. Kolom yang belum dicetak pada suatu tahap boleh dikosongkan.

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
turunan:
  banyak_lalu: {judul: banyaknya register sebelumnya, banyak: {dari: sebelumnya.register_risiko}}
  tahap: {menurut: {nilai: banyak_lalu, isi: {"0": identifikasi}, lain: analisis}}
  unit: {pakai: {yang_ada: [sebelumnya.register_risiko.unit]}}
  penugasan: {pakai: {yang_ada: [sebelumnya.register_risiko.penugasan]}}
  periode: {pakai: {yang_ada: [sebelumnya.register_risiko.periode]}}
  # Isi analisis ditanyakan pada register kedua, yang pertama mencetaknya.
  kriteria:
    tabel:
      baris:
        - {bila: {banyak_lalu: {di_atas: 1}}, maka: "{sebelumnya.register_risiko.kriteria}"}
        - {bila: {sebelumnya.register_risiko.kriteria: {ada: ya}}, maka: "{sebelumnya.register_risiko.kriteria}"}
  dikenal: {judul: risiko dalam register sebelumnya, gabung: {dari: sebelumnya.register_risiko, kolom: risiko}}
  risiko:
    setiap:
      dari: risiko
      dengan: {lalu: sebelumnya.register_risiko.risiko}
      turunan:
        kode: {pakai: {yang_ada: [lalu.kode]}}
        # Baris asalnya dicari menurut kode; menurut letak hanya selama kodenya belum ada.
        senama: {saring: {dari: dikenal, kolom: kode, seperti: kode}}
        tanpa_nama: {tabel: {baris: [{bila: {kode: {ada: tidak}}, maka: 1}]}}
        sebaris: {baris: {isi: [lalu]}}
        seletak: {setiap: {dari: sebaris, bila_ada: tanpa_nama, turunan: {kode: {pakai: {yang_ada: [kode]}}}}}
        asal: {baris: {isi: [seletak, senama]}}
        kejadian: {pakai: {yang_ada: [asal.kejadian]}}
        penyebab: {pakai: {yang_ada: [asal.penyebab]}}
        dampak: {pakai: {yang_ada: [asal.dampak]}}
        probabilitas:
          tabel:
            baris:
              - {bila: {banyak_lalu: {di_atas: 1}}, maka: "{asal.probabilitas}"}
              - {bila: {asal.probabilitas: {ada: ya}}, maka: "{asal.probabilitas}"}
        tingkat_dampak:
          tabel:
            baris:
              - {bila: {banyak_lalu: {di_atas: 1}}, maka: "{asal.tingkat_dampak}"}
              - {bila: {asal.tingkat_dampak: {ada: ya}}, maka: "{asal.tingkat_dampak}"}
        pengendalian:
          tabel:
            baris:
              - {bila: {banyak_lalu: {di_atas: 1}}, maka: "{asal.pengendalian}"}
              - {bila: {asal.pengendalian: {ada: ya}}, maka: "{asal.pengendalian}"}
        hasil_kali: {nilai: probabilitas kali tingkat_dampak}
        nilai: # hanya usulan, karena kriteria kantor dapat memakai matriks
          tabel:
            baris:
              - {bila: {probabilitas: {bukan: asal.probabilitas}}, maka: "{hasil_kali}"}
              - {bila: {tingkat_dampak: {bukan: asal.tingkat_dampak}}, maka: "{hasil_kali}"}
              - {bila: {asal.nilai: {ada: ya}}, maka: "{asal.nilai}"}
              - maka: "{hasil_kali}"
        peringkat: {cadangan: true, pakai: {yang_ada: [asal.peringkat]}}
        prioritas: {cadangan: true, pakai: {yang_ada: [asal.prioritas]}}
        analisis_penyebab: {cadangan: true, pakai: {yang_ada: [asal.analisis_penyebab]}}
        respons: {cadangan: true, pakai: {yang_ada: [asal.respons]}}
