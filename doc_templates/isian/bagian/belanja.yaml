# Jenis belanja sebuah paket, yang menentukan pajak kontrak dan setiap pembayarannya: `isian.belanja` (docs/hukum/pajak.md).
# Tarif dan pemungutannya ada dalam pajak.yaml, beserta arti `kepastian`.

isian:
  jenis:
    judul: apa yang dibeli
    tipe: pilihan
    pilihan:
      - barang biasa
      - bahan bakar minyak
      - pelumas, gas, atau benda pos
      - air atau listrik
      - beras atau gabah
      - bahan pokok lain
      - buku pelajaran atau kitab suci
      - makanan dari restoran atau warung
      - bibit, benih, atau pakan
      - gula konsumsi
      - barang lain yang bebas PPN
      - jasa biasa
      - jasa boga
      - hotel
      - sewa tanah atau gedung
      - sewa kendaraan atau alat
      - tenaga kerja dengan imbalan jasa
      - perbaikan dengan suku cadang
      - telekomunikasi
      - kesenian atau hiburan
      - honorarium
      - jasa asuransi, kesehatan, atau pendidikan
      - jasa lain yang bebas PPN
      - jasa pengiriman
      - jasa biro perjalanan
      - jasa carter kapal atau pesawat
      - pekerjaan konstruksi
      - konstruksi tempat ibadah
  dana_bos: {judul: dibayar dari dana BOS atau BOP pendidikan, tipe: ya-tidak}
  imbalan_jasa: {judul: "imbalan jasa seluruh paket, tanpa upah, bahan, dan PPN", tipe: rupiah}
  penanda_tangan: # kantor memilihnya sekali dalam `lazim` pada profilnya; tanpa itu yang pertama
    judul: penanda tangan kuitansi
    tipe: pilihan
    wajib: false
    pilihan: ["PPK, PPTK, dan bendahara", "PA/KPA, PPTK, dan bendahara", PPK dan bendahara, PA/KPA dan bendahara]

turunan:
  # ======== dugaan: hanya menentukan apakah jenisnya ditanyakan. Kode rekening belanja daerah; naskah penetapannya belum dibaca.
  menurut_rekening:
    tabel:
      baris:
        - {bila: {kode_rekening: {ada: tidak}}, maka: "-"}
        - {bila: {kode_rekening: {awalan: [5.1.02.01.01.0004]}}, maka: bahan bakar minyak}
        - {bila: {kode_rekening: {awalan: [5.1.02.01.01.0027]}}, maka: "pelumas, gas, atau benda pos"}
        - {bila: {kode_rekening: {awalan: [5.1.02.01.01.0043]}}, maka: bahan pokok lain}
        - bila:
            kode_rekening:
              awalan: [5.1.02.01.01.0052, 5.1.02.01.01.0053, 5.1.02.01.01.0055, 5.1.02.01.01.0056, 5.1.02.01.01.0057, 5.1.02.01.01.0058]
          maka: jasa boga
        - {bila: {kode_rekening: {awalan: [5.1.02.02.01.0003]}}, maka: honorarium}
        - bila: {kode_rekening: {awalan: [5.1.02.02.01.0030, 5.1.02.02.01.0031]}}
          maka: tenaga kerja dengan imbalan jasa
        - bila: {kode_rekening: {awalan: [5.1.02.02.01.0059, 5.1.02.02.01.0063]}}
          maka: telekomunikasi
        - bila: {kode_rekening: {awalan: [5.1.02.02.01.0060, 5.1.02.02.01.0061]}}
          maka: air atau listrik
        - {bila: {kode_rekening: {awalan: [5.1.02.02.05.0043, 5.1.02.04.01.0004, 5.1.02.04.01.0005]}}, maka: hotel}
        - {bila: {kode_rekening: {awalan: [5.1.02.02.03, 5.1.02.02.05]}}, maka: sewa tanah atau gedung}
        - {bila: {kode_rekening: {awalan: [5.1.02.02.04]}}, maka: sewa kendaraan atau alat}
        - {bila: {kode_rekening: {awalan: [5.2.05.01.01]}}, maka: buku pelajaran atau kitab suci}
        - maka: "-"
  teks_belanja: {baris: {isi: [{teks: "{nama_paket}"}]}}
  nama: {sertakan: petunjuk-belanja}
  disewa: {ambil: {dari: teks_dibaca, kolom: disewa}}
  peralatan: {ambil: {dari: teks_dibaca, kolom: peralatan}}
  menurut_nama: {ambil: {dari: teks_dibaca, kolom: menurut_kata}}
  dugaan:
    judul: jenis belanja menurut nama paket atau kode rekening
    tabel:
      baris:
        - {bila: {jenis_paket: {ada: ya, sama: [konstruksi, konsultansi]}}, maka: "-"}
        - {bila: {menurut_nama: {ada: ya, selain: ["-"]}}, maka: "{menurut_nama}"}
        - maka: "{menurut_rekening}"
  jenis_dipilih: {judul: apa yang dibeli, pakai: {yang_ada: [jenis]}} # tanpa dugaan di bawah ini, yang tidak pernah bebas PPN
  jenis: # tanpa baris yang cocok jenisnya ditanyakan
    tabel:
      baris:
        - {bila: {jenis_paket: konstruksi}, maka: pekerjaan konstruksi}
        - {bila: {dugaan: "-", jenis_paket: barang}, maka: barang biasa}
        - {bila: {dugaan: "-"}, maka: jasa biasa}
        - {bila: {dugaan: sewa kendaraan atau alat, jenis_paket: jasa-lainnya}, maka: "{dugaan}"} # pajaknya seperti jasa biasa
  # ======== petunjuk lain: hanya untuk pemeriksaan dalam folder aturan dan paket dari rilis 0.6 dan sebelumnya
  petunjuk_rekening:
    tabel:
      baris:
        - {bila: {jenis_paket: [konstruksi, konsultansi]}, maka: "-"}
        - {bila: {kode_rekening: {ada: ya, awalan: [5.1.02.01.01.0008]}}, maka: "bibit, benih, atau pakan"}
        - {bila: {kode_rekening: {ada: ya, awalan: [5.1.02.02.02]}}, maka: "jasa asuransi, kesehatan, atau pendidikan"}
        - {bila: {kode_rekening: {ada: ya, awalan: [5.1.02.02.01.0064]}}, maka: jasa pengiriman}
        - {bila: {menurut_rekening: {selain: [sewa kendaraan atau alat]}}, maka: "{menurut_rekening}"}
        - maka: "-"
  petunjuk_lain: {tabel: {baris: [{bila: {petunjuk_rekening: {bukan: teks_dibaca.petunjuk}}, maka: "{petunjuk_rekening}"}, {maka: "-"}]}}
  petunjuk:
    baris: {isi: [{asal: kode rekening, jenis: "{petunjuk_lain}"}, {asal: nama paket, jenis: "{teks_dibaca.petunjuk}"}]}
  berbutir: {tabel: {baris: [{bila: {jenis_paket: [barang, jasa-lainnya]}, maka: 1}]}} # uraian butirnya juga dibaca
  dugaan_bos:
    tabel:
      baris:
        - {bila: {sumber_dana: {ada: ya, kata: &bos [BOS, BOSP, BOSREG, BOSDA, BOP, bantuan operasional sekolah, bantuan operasional satuan pendidikan]}}, maka: 1}
        - {bila: {nama_paket: {ada: ya, kata: *bos}}, maka: 1}
        - {bila: {kode_rekening: {ada: ya, awalan: [5.1.02.88, 5.1.02.89]}}, maka: 1}
        - maka: 0
  dari_bos: # ditanyakan hanya bila ada dugaan
    tabel: {baris: [{bila: {dana_bos: {ada: tidak}, dugaan_bos: 0}, maka: 0}, {bila: {dana_bos: ya}, maka: 1}, {maka: 0}]}

  # ======== akibat setiap jenis
  objek:
    tabel:
      baris:
        - {bila: {jenis: [pekerjaan konstruksi, konstruksi tempat ibadah]}, maka: konstruksi}
        - {bila: {jenis: sewa tanah atau gedung}, maka: bangunan}
        - {bila: {jenis: sewa kendaraan atau alat}, maka: sewa}
        - {bila: {jenis: honorarium}, maka: honorarium}
        - {bila: {jenis: {kata: [jasa, hotel, perbaikan, telekomunikasi, kesenian]}}, maka: jasa}
        - maka: barang
  aturan_ppn:
    judul: pembebasan PPN
    tabel:
      baris:
        - bila: {jenis: makanan dari restoran atau warung}
          maka: {bebas: 1, sumber: Pasal 4A ayat (2) huruf c UU PPN, kepastian: naskah}
        - bila: {jenis: jasa boga}
          maka: {bebas: 1, sumber: Pasal 4A ayat (3) huruf q UU PPN, kepastian: naskah}
        - bila: {jenis: hotel}
          maka: {bebas: 1, sumber: Pasal 4A ayat (3) huruf l UU PPN, kepastian: naskah}
        - bila: {jenis: kesenian atau hiburan}
          maka: {bebas: 1, sumber: Pasal 4A ayat (3) huruf h UU PPN, kepastian: naskah}
        - bila: {jenis: [beras atau gabah, bahan pokok lain], hari_akun: {sejak: 2022-04-01}}
          maka: {bebas: 1, sumber: Pasal 7 PP 49/2022, kepastian: naskah}
        - bila: {jenis: [beras atau gabah, bahan pokok lain]}
          maka: {bebas: 1, sumber: Pasal 4A ayat (2) huruf b UU PPN jo. UU 42/2009, kepastian: naskah}
        - bila: {jenis: buku pelajaran atau kitab suci, hari_akun: {sejak: 2022-04-01}}
          maka: {bebas: 1, sumber: Pasal 3 ayat (1) huruf b PP 49/2022, kepastian: naskah}
        - bila: {jenis: buku pelajaran atau kitab suci}
          maka: {bebas: 1, sumber: PP 146/2000 beserta perubahannya, kepastian: sekunder}
        - bila: {jenis: air atau listrik, hari_akun: {sejak: 2022-04-01}}
          maka: {bebas: 1, sumber: Pasal 6 ayat (2) huruf l dan m PP 49/2022, kepastian: naskah}
        - bila: {jenis: air atau listrik}
          maka: {bebas: 1, sumber: "air bersih dan listrik, Pasal 16B UU PPN", kepastian: sekunder}
        - bila: {jenis: ["bibit, benih, atau pakan"], hari_akun: {sejak: 2022-04-01}}
          maka: {bebas: 1, sumber: "Pasal 6 ayat (2) huruf e, f, dan g PP 49/2022", kepastian: naskah}
        - bila: {jenis: gula konsumsi, hari_akun: {sejak: 2022-04-01}}
          maka: {bebas: 1, sumber: Pasal 6 ayat (2) huruf r PP 49/2022, kepastian: naskah}
        - bila: {jenis: ["jasa asuransi, kesehatan, atau pendidikan"], hari_akun: {sejak: 2022-04-01}}
          maka: {bebas: 1, sumber: "Pasal 10 huruf a, e, dan f PP 49/2022", kepastian: naskah}
        - bila: {jenis: konstruksi tempat ibadah, hari_akun: {sejak: 2022-04-01}}
          maka: {bebas: 1, sumber: Pasal 4 huruf a PP 49/2022, kepastian: naskah}
        - bila: {jenis: ["bibit, benih, atau pakan", gula konsumsi, "jasa asuransi, kesehatan, atau pendidikan", konstruksi tempat ibadah]}
          maka: {bebas: 1, sumber: keterangan petugas, kepastian: asumsi}
        - bila: {jenis: [honorarium, barang lain yang bebas PPN, jasa lain yang bebas PPN]}
          maka: {bebas: 1, sumber: keterangan petugas, kepastian: naskah}
        - maka: {bebas: 0, sumber: keterangan petugas, kepastian: naskah}
  menurut_faktur: # PPN-nya dapat berupa besaran tertentu, yang peraturannya belum dibaca
    tabel: {baris: [{bila: {jenis: [jasa pengiriman, jasa biro perjalanan]}, maka: 1}, {maka: 0}]}
  kena_pajak_daerah: # Pasal 50 UU 1/2022; tarif dan ambangnya menurut peraturan daerah, jadi diketik
    tabel: {baris: [{bila: {jenis: [makanan dari restoran atau warung, jasa boga, hotel, kesenian atau hiburan]}, maka: 1}, {maka: 0}]}

  # ======== penanda tangan kuitansi
  disetujui_pa: {tabel: {baris: [{bila: {penanda_tangan: {ada: ya, kata: [PA]}}, maka: 1}, {maka: 0}]}}
  diketahui_pptk:
    tabel: {baris: [{bila: {penanda_tangan: {ada: tidak}}, maka: 1}, {bila: {penanda_tangan: {kata: [PPTK]}}, maka: 1}, {maka: 0}]}
