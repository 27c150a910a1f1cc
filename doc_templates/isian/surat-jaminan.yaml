# Isian naskah surat-jaminan: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini, satu isian tiap surat.
# Jaminannya diambil dari isian.kontrak.jaminan menurut `jaminan_ke`, nomor, atau jenis yang diketik. Tanpa ketiganya, surat pertama
# tentang jaminan pertama, dan seterusnya; pada surat pencairan itu hanya dugaan.

pelengkap:
  judul: Permintaan kebenaran jaminan, dan surat pencairannya
  kapan: "setelah jaminan diterima, sebelum pelaksanaan-kontrak/9; pencairan setelah penyedia cidera janji"
  dasar: Pasal 30 Peraturan Presiden Nomor 16 Tahun 2018
kop: perangkat-daerah
tahap: pemenang
isian:
  jaminan_ke: {judul: jaminan keberapa dalam daftar jaminan, tipe: jumlah}
  alamat_penerbit: {judul: alamat penerbit jaminan, tipe: teks, wajib: false}
  sebab_pencairan: {judul: sebab jaminan dicairkan, tipe: paragraf, wajib: false, utama: true}
  nilai_pencairan: {judul: jumlah yang dicairkan, tipe: rupiah, wajib: false, dapat_diduga: true}
  rekening_kas: {judul: nomor rekening kas umum daerah, tipe: teks, wajib: false}
  # Dibaca pemeriksaan. Permintaan kebenaran tidak mencetaknya, karena jawaban baru ada sesudah surat itu dikirim.
  jawaban_penerbit: {judul: jawaban penerbit, tipe: pilihan, wajib: false, pilihan: [benar, tidak benar, belum dijawab]}
  jenis: {judul: jenis jaminan, tipe: teks}
  penerbit: {judul: penerbit jaminan, tipe: teks}
  nomor_jaminan: {judul: nomor jaminan, tipe: teks}
  nilai: {judul: nilai jaminan, tipe: rupiah}
  mulai: {judul: jaminan berlaku mulai, tipe: tanggal}
  selesai: {judul: jaminan berlaku sampai, tipe: tanggal}
turunan:
  keadaan: {sertakan: keadaan-kontrak}
  ketentuan: {sertakan: ketentuan-kontrak}
  pemutusan: {saring: {dari: sebelumnya.pemutusan_kontrak, kolom: tahap, sama: [pemutusan]}}
  prestasi: {ambil: {dari: pemutusan, kolom: prestasi}}
  perhitungan: {sertakan: perhitungan-pemutusan}

  # ======== jaminan yang dimaksud
  jenis_diketik:
    tabel:
      baris:
        - {bila: {jenis: {ada: ya, sama: [pelaksanaan, jaminan pelaksanaan]}}, maka: pelaksanaan}
        - {bila: {jenis: {ada: ya, sama: [uang muka, jaminan uang muka]}}, maka: uang muka}
        - {bila: {jenis: {ada: ya, sama: [pemeliharaan, jaminan pemeliharaan]}}, maka: pemeliharaan}
        - {bila: {jenis: {ada: ya, sama: [sanggah banding, jaminan sanggah banding]}}, maka: sanggah banding}
  urutan: {pakai: {yang_ada: [jaminan_ke, naskah_ke]}}
  jenis_seurutan: {ambil: {dari: riwayat_jaminan, kolom: jenis, ke: urutan}}
  nomor_seurutan: {ambil: {dari: riwayat_jaminan, kolom: nomor, ke: urutan}}
  senomor: {saring: {dari: riwayat_jaminan, kolom: nomor, seperti: nomor_jaminan}}
  sejenis: {saring: {dari: riwayat_jaminan, kolom: jenis, seperti: jenis_diketik}}
  sejenis_dipegang: {saring: {dari: jaminan_dipegang, kolom: jenis, seperti: jenis_diketik}}
  banyak_dipegang: {banyak: {dari: sejenis_dipegang}}
  dipilih_menurut:
    tabel:
      baris:
        - {bila: {jaminan_ke: {ada: ya}}, maka: urutan}
        - {bila: {nomor_seurutan: {seperti: nomor_jaminan}}, maka: urutan}
        - {bila: {senomor.nomor: {ada: ya}}, maka: nomor}
        - {bila: {sebab_pencairan: {ada: ya}, banyak_dipegang: {di_atas: 0}}, maka: yang dipegang}
        - {bila: {jenis_seurutan: {seperti: jenis_diketik}}, maka: urutan}
        - {bila: {sejenis.jenis: {ada: ya}}, maka: jenis}
        # Jaminan yang tidak tercatat tidak boleh memakai data jaminan lain.
        - {bila: {jenis_diketik: {ada: ya}, jenis_seurutan: {ada: ya}}, maka: tidak tercatat}
        - maka: urutan
  jaminan_dicocokkan:
    setiap:
      dari: riwayat_jaminan
      turunan:
        cocok:
          tabel:
            baris:
              - {bila: {dipilih_menurut: urutan}, maka: 1}
              - {bila: {dipilih_menurut: nomor, nomor: {seperti: nomor_jaminan}}, maka: 1}
              - {bila: {dipilih_menurut: jenis, jenis: {seperti: jenis_diketik}}, maka: 1}
              - {bila: {dipilih_menurut: yang dipegang, jenis: {seperti: jenis_diketik}, nasib: dipegang}, maka: 1}
  calon: {saring: {dari: jaminan_dicocokkan, kolom: cocok, ada: true}}
  banyak_jaminan: {banyak: {dari: riwayat_jaminan}}
  banyak_senomor: {banyak: {dari: senomor}}
  banyak_sejenis: {banyak: {dari: sejenis}}
  calon_diduga: {tabel: {baris: [{bila: {dipilih_menurut: urutan}, maka: "{urutan}"}, {maka: 1}]}}
  calon_ke:
    tabel:
      baris:
        - {bila: {jaminan_ke: {ada: ya}}, maka: "{calon_diduga}"}
        # Perpanjangan dapat memakai nomor yang sama.
        - bila: {nomor_jaminan: {ada: ya}, banyak_senomor: {di_atas: 1}}
          maka: "{calon_diduga}"
          menduga: {jaminan_ke: salah satu dari jaminan senomor}
        - {bila: {sebab_pencairan: {ada: tidak}}, maka: "{calon_diduga}"}
        - {bila: {senomor.nomor: {ada: ya}}, maka: "{calon_diduga}"}
        - {bila: {dipilih_menurut: yang dipegang, banyak_dipegang: 1}, maka: 1}
        - {bila: {banyak_sejenis: {di_atas: 1}}, maka: "{calon_diduga}", menduga: {nomor_jaminan: salah satu dari jaminan sejenis}}
        - {bila: {banyak_jaminan: {di_atas: 1}}, maka: "{calon_diduga}", menduga: {jenis: menurut urutan surat}}
        # Jaminan uang muka dapat diketik pada berita acaranya saja.
        - bila: {uang_muka: {ada: ya, di_atas: 0}, jenis_seurutan: {ada: ya, selain: [uang muka]}}
          maka: "{calon_diduga}"
          menduga: {jenis: menurut urutan surat}
        - maka: "{calon_diduga}"
  menurut_urutan: {menurut: {nilai: dipilih_menurut, isi: {urutan: 1}}}
  jaminan_ke: {nilai: naskah_ke kali menurut_urutan}
  jenis: {ambil: {dari: calon, kolom: jenis, ke: calon_ke}}
  sebutan_jenis: {judul: jenis jaminan, pakai: {yang_ada: [jenis_diketik, jenis]}} # tanpa kata "jaminan", yang dicetak templat
  penerbit: {ambil: {dari: calon, kolom: penerbit, ke: calon_ke}}
  nomor_jaminan: {ambil: {dari: calon, kolom: nomor, ke: calon_ke}}
  nilai: {ambil: {dari: calon, kolom: nilai, ke: calon_ke}}
  mulai: {ambil: {dari: calon, kolom: mulai, ke: calon_ke}}
  selesai: {ambil: {dari: calon, kolom: selesai, ke: calon_ke}}

  # ======== jumlah yang dicairkan
  uang_muka_dijamin: # tanpa berita acara uang muka, besarnya hanya diketahui dari jaminannya
    tabel: {baris: [{bila: {uang_muka: {ada: ya, di_atas: 0}}, maka: "{uang_muka}"}, {maka: "{nilai}"}]}
  baru_ditagih: # setoran dalam perhitungan akhir adalah tagihan, belum penerimaan
    tabel:
      baris:
        - {bila: {sebelumnya.ba_pembayaran.tanggal: {ada: ya, sejak: pemutusan.tanggal}}, maka: "{sebelumnya.ba_pembayaran.uang_muka_disetor}"}
        - maka: 0
  diperhitungkan: {tabel: {baris: [{bila: {prestasi: {ada: ya}, hak_penyedia: {ada: ya}}, maka: "{hak_penyedia}"}, {maka: 0}]}}
  uang_muka_terutang:
    judul: uang muka yang masih dapat dituntut
    nilai: terbesar (uang_muka_dijamin + baru_ditagih dikurangi uang_muka_dikembalikan dikurangi uang_muka_sudah_disetor dikurangi dilunasi dikurangi diperhitungkan) dan 0
  pembayaran_dihitung: # dibaca definisi.yaml
    tabel: {baris: [{bila: {sebab_pencairan: {ada: ya}, jenis: {ada: ya, kata: [uang muka]}}, maka: "{sisa_menurut_pembayaran}"}]}
  sisa_dijamin: {nilai: terkecil uang_muka_terutang dan nilai}
  # Uang muka dapat dilunasi di luar paket ini, jadi sisanya selalu ditanyakan.
  nilai_pencairan:
    tabel:
      baris:
        - bila: {sebab_pencairan: {ada: ya}, jenis: {ada: ya, kata: [uang muka]}, sisa_dijamin: {ada: ya}}
          maka: "{sisa_dijamin}"
          menduga: {nilai_pencairan: sisa uang muka}
        - {bila: {sebab_pencairan: {ada: ya}, jenis: {ada: ya, kata: [uang muka]}}, maka: "{nilai}", menduga: {nilai_pencairan: seluruh nilai jaminan}}
  dicairkan: {pakai: {yang_ada: [nilai_pencairan, nilai]}}
  pencairan_terdahulu:
    setiap:
      dari: surat_pencairan
      turunan:
        dituntut:
          tabel:
            baris:
              - {bila: {jenis: {ada: ya, kata: [pelaksanaan]}, nilai_pencairan: {ada: ya}}, maka: "{nilai_pencairan}"}
              - {bila: {jenis: {ada: ya, kata: [pelaksanaan]}}, maka: "{nilai}"}
              - maka: 0
  dicairkan_terdahulu: {jumlah: {dari: pencairan_terdahulu, kolom: dituntut}}
  dicairkan_sampai_kini: {nilai: dicairkan_terdahulu + dicairkan} # jaminan pelaksanaan saja; dibandingkan dengan surat pemutusan
  dicairkan_sebagian: {tabel: {baris: [{bila: {nilai_pencairan: {bukan: nilai}}, maka: 1}, {maka: 0}]}}

  mencairkan: # untuk daftar pekerjaan
    tabel: {baris: [{bila: {sebab_pencairan: {ada: ya}, jenis: {ada: ya, kata: [pelaksanaan]}}, maka: pelaksanaan}]}

  # Jaminan dari masa pemilihan tidak diatur kontrak.
  hukum_umum: {kalimat: {bunyi: "Pasal 30 ayat (4) {perpres}"}}
  dasar_pencairan:
    tabel: {baris: [{bila: {jenis: {ada: ya, kata: [pelaksanaan, uang muka, pemeliharaan]}}, maka: "{rujukan_jaminan}"}, {maka: "{hukum_umum}"}]}

  # Surat pencairan menyebut kontrak bila kasus memuatnya; nomor dan tanggalnya tidak ditanyakan di sini.
  tanggal_kontrak:
    tabel:
      baris:
        - bila:
            sebab_pencairan: {ada: ya}
            sebutan_jenis: {ada: ya, sama: [pelaksanaan, uang muka, pemeliharaan]}
            kontrak.nomor: {ada: ya}
            kontrak.tanggal: {ada: ya}
            tanggal: {ada: ya, sejak: kontrak.tanggal}
          maka: "{kontrak.tanggal}"
  nomor_kontrak: {tabel: {baris: [{bila: {tanggal_kontrak: {ada: ya}}, maka: "{kontrak.nomor}"}]}}
