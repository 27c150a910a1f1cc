# Jenis belanja yang ditunjuk kata-kata dalam nama paket atau uraian butir. Hanya untuk bertanya: kata tidak pernah menentukan pajak.
# Di atas `{sertakan: petunjuk-belanja}` naskah menurunkan `teks_belanja`, daftar dengan kolom `teks`.

turunan:
  teks_dibaca:
    setiap:
      dari: teks_belanja
      turunan:
        disewa: {tabel: {baris: [{bila: {teks: {kata: [sewa, penyewaan, persewaan, rental]}}, maka: 1}, {maka: 0}]}}
        peralatan: # "rak buku" dan "mesin penggiling beras" adalah barang biasa
          tabel:
            baris:
              - {bila: {jenis_paket: barang, teks: {kata: [alat, peralatan, mesin, rak, lemari, meja, kursi, tangki, pompa, panel, lampu, kompor, bibit, benih]}}, maka: 1}
              - maka: 0
        menurut_kata: # kata-kata ini, dalam nama paket, menjadikan jenisnya ditanyakan. Kata baru ditulis pada `petunjuk`
          tabel:
            baris:
              - {bila: {teks: {ada: tidak}}, maka: "-"}
              - {bila: {teks: {kata: [hotel, penginapan, akomodasi, fullboard, fullday, halfday, paket meeting]}}, maka: hotel}
              - bila: {disewa: 1, teks: {kata: [gedung, aula, ruang, ruangan, tempat, tanah, lahan, lapangan, rumah, ruko, gudang, bangunan, sewa kantor]}}
                maka: sewa tanah atau gedung
              - {bila: {disewa: 1}, maka: sewa kendaraan atau alat}
              - bila: {jenis_paket: jasa-lainnya, teks: {kata: [suku cadang, sparepart, spare part, onderdil]}}
                maka: perbaikan dengan suku cadang
              - bila: {teks: {kata: [bbm, bahan bakar, bensin, solar, biosolar, pertalite, pertamax, dexlite, avtur]}, peralatan: 0}
                maka: bahan bakar minyak
              - bila: {teks: {kata: [pelumas, oli, lpg, elpiji, bbg, benda pos, meterai, materai, prangko, perangko]}, peralatan: 0}
                maka: "pelumas, gas, atau benda pos"
              - bila: {teks: {kata: [tagihan air, tagihan listrik, rekening air, rekening listrik, token listrik, pemakaian air, pemakaian listrik, belanja listrik]}}
                maka: air atau listrik
              - {bila: {teks: {kata: [beras, gabah]}, peralatan: 0}, maka: beras atau gabah}
              - bila:
                  teks: {kata: [sembako, bahan pokok, kebutuhan pokok, bahan makanan, bahan pangan, natura, jagung, sagu, kedelai, garam, daging, telur, susu, buah buahan, buah segar, sayur, sayuran]}
                  peralatan: 0
                maka: bahan pokok lain
              - {bila: {teks: {kata: [buku tulis, buku agenda, buku tamu, buku kas]}}, maka: "-"}
              - {bila: {teks: {kata: [buku, kitab, quran, alquran, alkitab]}, peralatan: 0}, maka: buku pelajaran atau kitab suci}
              - {bila: {teks: {kata: [restoran, rumah makan, warung]}, peralatan: 0}, maka: makanan dari restoran atau warung}
              - bila: {teks: {kata: [boga, jasaboga, katering, catering, makan, makanan, mamin, konsumsi, snack, kudapan, nasi, prasmanan, jamuan]}, peralatan: 0}
                maka: jasa boga
              - {bila: {teks: {kata: [honor, honorarium, narasumber]}}, maka: honorarium}
              - bila:
                  teks:
                    kata: [tenaga kebersihan, tenaga keamanan, tenaga pengamanan, jasa kebersihan, jasa keamanan, jasa pengamanan, jasa tenaga,
                           cleaning service, satpam, alih daya, outsourcing, upah]
                  jenis_paket: jasa-lainnya
                maka: tenaga kerja dengan imbalan jasa
              - {bila: {teks: {kata: [telekomunikasi, telepon, internet, bandwidth]}, jenis_paket: jasa-lainnya}, maka: telekomunikasi}
              - {bila: {teks: {kata: [kesenian, hiburan]}, jenis_paket: jasa-lainnya}, maka: kesenian atau hiburan}
              - maka: "-"
        petunjuk: # "biasa": pajaknya seperti barang atau jasa biasa; "-": tidak dikenal
          tabel:
            baris:
              - {bila: {teks: {ada: tidak}}, maka: "-"}
              - bila: {jenis_paket: konstruksi, teks: {kata: [masjid, mesjid, musala, musholla, mushola, langgar, surau, gereja, pura, vihara, wihara, kelenteng, ibadah]}}
                maka: konstruksi tempat ibadah
              - {bila: {jenis_paket: [konstruksi, konsultansi]}, maka: "-"}
              - {bila: {teks: {kata: [carter, charter, sewa kapal, sewa pesawat, sewa helikopter]}}, maka: jasa carter kapal atau pesawat}
              - bila: {jenis_paket: jasa-lainnya, teks: {kata: [kapal laut, dengan kapal, dengan pesawat, pelayaran, tongkang]}}
                maka: jasa carter kapal atau pesawat
              - {bila: {teks: {kata: [biro perjalanan, agen perjalanan, paket wisata, perjalanan wisata, travel, tiket]}, peralatan: 0}, maka: jasa biro perjalanan}
              - bila: {jenis_paket: jasa-lainnya, teks: {kata: [pengiriman, kurir, ekspedisi, kargo, freight, pengurusan transportasi]}}
                maka: jasa pengiriman
              - {bila: {teks: {kata: [asuransi, premi]}}, maka: "jasa asuransi, kesehatan, atau pendidikan"}
              - bila: {jenis_paket: jasa-lainnya, teks: {kata: [pemeriksaan kesehatan, pelayanan kesehatan, medical, uji kesehatan, biaya pendidikan, kursus]}}
                maka: "jasa asuransi, kesehatan, atau pendidikan"
              - {bila: {menurut_kata: {selain: ["-", sewa kendaraan atau alat]}}, maka: "{menurut_kata}"}
              - bila:
                  disewa: 1
                  teks:
                    kata: [kendaraan, mobil, motor, bus, truk, pikap, ambulans, alat, peralatan, perlengkapan, mesin, genset, tenda, kursi, meja, panggung,
                           sound, proyektor, videotron, komputer, laptop, printer, fotokopi, server, ekskavator, excavator, pakaian, baju]
                maka: biasa
              - {bila: {disewa: 1, kode_rekening: {ada: ya, awalan: [5.1.02.02.04]}}, maka: biasa}
              - {bila: {disewa: 1}, maka: sewa tanah atau gedung}
              - {bila: {teks: {kata: [alat, peralatan, mesin]}}, maka: biasa}
              - {bila: {jenis_paket: barang, teks: {kata: [bibit, benih, pakan]}}, maka: "bibit, benih, atau pakan"}
              - {bila: {jenis_paket: barang, teks: {kata: [gula pasir, gula konsumsi, gula kristal, gula putih]}}, maka: gula konsumsi}
              - {bila: {jenis_paket: barang, teks: {kata: [ternak, sapi, kambing, kerbau, domba, itik, unggas, vaksin]}}, maka: barang lain yang bebas PPN}
              - bila: {jenis_paket: jasa-lainnya, teks: {kata: [renovasi, rehab, rehabilitasi gedung, pengecatan, perbaikan atap, perbaikan gedung, pengaspalan]}}
                maka: pekerjaan konstruksi
              - {bila: {peralatan: 1}, maka: biasa}
              - {bila: {teks: {kata: [atk, kertas, map, pulpen, pensil, spidol, amplop, tinta, toner, spanduk, kaos, fotokopi]}}, maka: biasa}
              - maka: "-"
  macam_belanja: {judul: jenis belanja menurut uraiannya, kelompok: {dari: teks_dibaca, menurut: petunjuk}}
  macam_dikenal: {saring: {dari: macam_belanja, kolom: nama, selain: ["-"]}}
  macam_khusus: {saring: {dari: macam_dikenal, kolom: nama, selain: [biasa]}}
  banyak_macam: {banyak: {dari: macam_belanja}}
  banyak_dikenal: {banyak: {dari: macam_dikenal}}
  sebutan_khusus: {judul: jenis belanja menurut uraiannya, gabung: {dari: macam_khusus, kolom: nama, pemisah: ";"}}
