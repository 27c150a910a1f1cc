# Dasar peringatan, denda, pemutusan, pencairan jaminan, dan pembayaran retensi. Setiap `rujukan_…` selalu menyebut hukumnya, dan
# menyebut ketentuan kontraknya hanya bila kontrak memakai syarat bawaan. Ketentuan disebut menurut judulnya dalam
# blok/syarat_umum(naskah).docx dan blok/syarat_pesanan.docx, sebab nomornya bergeser bila peninjau menghapus ketentuan lain.

turunan:
  judul_peringatan: {menurut: {nilai: jenis_paket, isi: {konstruksi: ketentuan Peringatan dan ketentuan Kontrak Kritis dalam}, lain: ketentuan Peringatan dalam}}
  ketentuan_kontrak:
    judul: ketentuan kontrak yang dirujuk
    tabel:
      baris:
        - bila: {kontrak.edisi_syarat: edisi 2026, kontrak.sebutan: [Kontrak, Surat Perintah Kerja, Surat Pesanan]}
          maka:
            peringatan: "{judul_peringatan}"
            jaminan: ketentuan Jaminan dan Pencairannya dalam
            retensi: ketentuan Masa Pemeliharaan dan Retensi dalam
            denda: ketentuan Denda Keterlambatan dalam
            pemutusan: ketentuan Pemutusan dalam
            akibat: ketentuan Akibat Pemutusan dalam
  nama_syarat: {menurut: {nilai: kontrak.sebutan, isi: {Surat Perintah Kerja: Syarat Umum Surat Perintah Kerja, Surat Pesanan: Syarat Umum Surat Pesanan}, lain: Syarat-Syarat Umum Kontrak}}
  sebutan_perpres: {sertakan: perpres}
  perpres: # konsep yang belum bertanggal memakai sebutan yang sekarang
    tabel: {baris: [{bila: {tanggal: {ada: ya}}, maka: "{perpres_pengadaan}"}, {maka: Peraturan Presiden Nomor 16 Tahun 2018 beserta perubahannya}]}

  hukum_peringatan: {kalimat: {bunyi: "Pasal 11 ayat (1) dan Pasal 17 ayat (2) {perpres}"}}
  bersyarat_peringatan: {kalimat: {bunyi: "{hukum_peringatan} serta {ketentuan_kontrak.peringatan} {nama_syarat}"}}
  rujukan_peringatan:
    judul: dasar peringatan
    tabel: {baris: [{bila: {ketentuan_kontrak.peringatan: {ada: ya}}, maka: "{bersyarat_peringatan}"}, {maka: "{hukum_peringatan}"}]}

  hukum_denda: {kalimat: {bunyi: "Pasal 78 ayat (3) huruf f dan Pasal 79 ayat (4) dan ayat (5) {perpres}"}}
  bersyarat_denda: {kalimat: {bunyi: "{hukum_denda} serta {ketentuan_kontrak.denda} {nama_syarat}"}}
  rujukan_denda:
    judul: dasar denda
    tabel: {baris: [{bila: {ketentuan_kontrak.denda: {ada: ya}}, maka: "{bersyarat_denda}"}, {maka: "{hukum_denda}"}]}

  hukum_pemutusan: {kalimat: {bunyi: "Pasal 52 ayat (1) huruf h dan Pasal 78 ayat (3) huruf a {perpres}"}}
  bersyarat_pemutusan: {kalimat: {bunyi: "{hukum_pemutusan} serta {ketentuan_kontrak.pemutusan} {nama_syarat}"}}
  rujukan_pemutusan:
    judul: dasar pemutusan
    tabel: {baris: [{bila: {ketentuan_kontrak.pemutusan: {ada: ya}}, maka: "{bersyarat_pemutusan}"}, {maka: "{hukum_pemutusan}"}]}

  hukum_akibat: {kalimat: {bunyi: "Pasal 53 ayat (1) dan Pasal 78 ayat (4) {perpres}"}}
  bersyarat_akibat: {kalimat: {bunyi: "{hukum_akibat} serta {ketentuan_kontrak.akibat} {nama_syarat}"}}
  rujukan_akibat:
    judul: dasar akibat pemutusan
    tabel: {baris: [{bila: {ketentuan_kontrak.akibat: {ada: ya}}, maka: "{bersyarat_akibat}"}, {maka: "{hukum_akibat}"}]}

  hukum_jaminan: {kalimat: {bunyi: "Pasal 30 ayat (4) dan Pasal 78 ayat (4) huruf b {perpres}"}}
  bersyarat_jaminan: {kalimat: {bunyi: "{hukum_jaminan} serta {ketentuan_kontrak.jaminan} {nama_syarat}"}}
  rujukan_jaminan:
    judul: dasar pencairan jaminan
    tabel: {baris: [{bila: {ketentuan_kontrak.jaminan: {ada: ya}}, maka: "{bersyarat_jaminan}"}, {maka: "{hukum_jaminan}"}]}

  hukum_retensi: {kalimat: {bunyi: "Pasal 35 dan Pasal 53 ayat (2) {perpres}"}}
  bersyarat_retensi: {kalimat: {bunyi: "{hukum_retensi} serta {ketentuan_kontrak.retensi} {nama_syarat}"}}
  # Kontrak yang tanpa masa pemeliharaan tidak mengatur pembayaran retensi.
  rujukan_retensi:
    judul: dasar pembayaran retensi
    tabel: {baris: [{bila: {ketentuan_kontrak.retensi: {ada: ya}, kontrak.pemeliharaan_hari: {ada: ya, di_atas: 0}}, maka: "{bersyarat_retensi}"}, {maka: "{hukum_retensi}"}]}
