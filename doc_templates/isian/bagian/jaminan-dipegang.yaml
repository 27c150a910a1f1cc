# Jaminan yang dipegang pada tanggal naskah. Naskah dan pemeriksaan membacanya di sini, bukan dari `kontrak.jaminan`.
# Pencairan tidak dikurangkan: sesudahnya orang yang memeriksa jumlahnya (`jenis_dipagari` pada setiap naskah).

turunan:
  surat_penyangkal: {saring: {dari: sebelumnya.surat_jaminan, kolom: jawaban_penerbit, sama: [tidak benar]}}
  jaminan_tercatat:
    setiap:
      dari: kontrak.jaminan_awal
      turunan:
        tanda: {kalimat: {bunyi: "{nomor} {nilai} {mulai} {selesai}"}} # perpanjangan dapat memakai nomor yang sama
        sejak: {tabel: {baris: [{bila: {tanggal_diterima: {ada: ya}}, maka: "{tanggal_diterima}"}, {maka: "{mulai}"}]}}
        penyangkal: {saring: {dari: surat_penyangkal, kolom: nomor_jaminan, seperti: nomor}}
        keadaan:
          tabel:
            baris:
              - {bila: {penyangkal.nomor_jaminan: {ada: ya}}, maka: disangkal}
              - {bila: {tanggal: {ada: ya, sebelum: sejak}}, maka: belum berlaku}
              - {bila: {tanggal: {ada: ya, sebelum: mulai}}, maka: belum berlaku}
              - maka: sah
  jaminan_sah: {saring: {dari: jaminan_tercatat, kolom: keadaan, sama: [sah]}}
  jaminan_diterima: {saring: {dari: jaminan_tercatat, kolom: keadaan, sama: [sah, disangkal]}}
  urutan_jaminan: # pengganti menggantikan semua yang sejenis di atasnya, juga bila kemudian disangkal
    setiap:
      dari: jaminan_tercatat
      turunan:
        semacam_sah: {saring: {dari: jaminan_sah, kolom: jenis, seperti: jenis}}
        tanda_pertama: {ambil: {dari: semacam_sah, kolom: tanda, ke: 1}}
        semacam: {saring: {dari: jaminan_diterima, kolom: jenis, seperti: jenis}}
        tanda_teratas: {ambil: {dari: semacam, kolom: tanda, ke: 1}}
        bersifat: {saring: {dari: semacam, kolom: sifat, ada: true}}
        pengganti: {saring: {dari: bersifat, kolom: sifat, sama: [pengganti]}}
        kedudukan:
          tabel:
            baris:
              - {bila: {keadaan: {selain: [sah]}}, maka: "{keadaan}"}
              - {bila: {pengganti.tanda: {ada: tidak}}, maka: dipegang}
              - {bila: {tanda: {seperti: pengganti.tanda}}, maka: dipegang}
              - {bila: {tanda: {seperti: semacam.tanda}}, maka: dipegang}
              - {bila: {tanda: {seperti: tanda_teratas}}, maka: diganti}
              - {bila: {sifat: {ada: ya, sama: [pengganti]}}, maka: diganti}
              - {bila: {pengganti.tanda: {seperti: semacam.tanda}}, maka: diganti}
              # Rumus tidak mengenal nomor baris, jadi di tengah daftar yang panjang tanggalnya yang menentukan.
              - {bila: {sejak: {ada: ya, sebelum: pengganti.sejak}}, maka: diganti}
              - maka: mungkin dipegang
  riwayat_jaminan:
    setiap:
      dari: urutan_jaminan
      turunan:
        nasib: &dipastikan
          tabel:
            baris:
              - {bila: {kedudukan: mungkin dipegang}, maka: dipegang, menduga: {tanggal_diterima: sesudah jaminan pengganti}}
              - maka: "{kedudukan}"
  jaminan_dipegang: {saring: {dari: riwayat_jaminan, kolom: nasib, sama: [dipegang]}}

  # Menurut jenisnya, supaya `sifat` dan `tanggal_diterima` hanya ditanyakan pada naskah yang memakai jenis itu.
  baris_dipegang: {saring: {dari: urutan_jaminan, kolom: kedudukan, sama: [dipegang, mungkin dipegang]}}
  baris_pelaksanaan: {saring: {dari: baris_dipegang, kolom: jenis, sama: [pelaksanaan]}}
  baris_uang_muka: {saring: {dari: baris_dipegang, kolom: jenis, sama: [uang muka]}}
  baris_pemeliharaan: {saring: {dari: baris_dipegang, kolom: jenis, sama: [pemeliharaan]}}
  pelaksanaan_dipegang:
    setiap:
      dari: baris_pelaksanaan
      turunan: &ditanyakan
        nasib: *dipastikan
        susulan: {tabel: {baris: [{bila: {tanda: {bukan: tanda_pertama}}, maka: 1, menduga: {sifat: tambahan}}, {maka: 0}]}}
  uang_muka_dipegang: {setiap: {dari: baris_uang_muka, turunan: *ditanyakan}}
  pemeliharaan_dipegang: {setiap: {dari: baris_pemeliharaan, turunan: *ditanyakan}}
