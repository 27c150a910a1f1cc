# Yang diterima menurut pemeriksaan hasil terakhir, dan nilainya: untuk serah terima, penyerahan kepada PA/KPA, dan pembayaran.

turunan:
  hasil_diperiksa:
    setiap:
      dari: sebelumnya.ba_pemeriksaan_hasil.hasil_periksa
      turunan:
        dipesan: {nilai: 1 kali volume_kontrak, desimal: 12}
        volume_dinilai: {pakai: {yang_ada: [setara, volume_diterima]}}
        datang: {nilai: 1 kali volume_dinilai, desimal: 12}
        kurang: {nilai: dipesan dikurangi datang}
        tidak_lengkap: {tabel: {baris: [{bila: {datang: {ada: ya}, kurang: {ada: ya, di_atas: 0}}, maka: 1}, {maka: 0}]}}
        satuan_dipesan: {satuan: {dari: volume_kontrak}}
        satuan_tertulis: {satuan: {dari: volume_diterima}}
        satuan_datang:
          tabel:
            baris:
              - {bila: {setara: {ada: ya}}, maka: "{satuan_dipesan}"}
              - {bila: {satuan_tertulis: {seperti: satuan_dipesan}}, maka: "{satuan_dipesan}"}
              - maka: "{satuan_tertulis}"
        dalam_kontrak: {saring: {dari: kontrak.barang, kolom: uraian, seperti: uraian}}
        dikenal: {tabel: {baris: [{bila: {dalam_kontrak.uraian: {ada: ya}}, maka: 1}, {maka: 0}]}}
        tak_ternilai:
          tabel:
            baris:
              - {bila: {tidak_lengkap: 1, dalam_kontrak.jumlah: {ada: tidak}}, maka: 1}
              - {bila: {tidak_lengkap: 1, satuan_datang: {bukan: satuan_dipesan}}, maka: 1}
              - maka: 0
  banyak_dikenal: {jumlah: {dari: hasil_diperiksa, kolom: dikenal}}
  butir_kurang: {judul: banyaknya butir yang diterima kurang, jumlah: {dari: hasil_diperiksa, kolom: tidak_lengkap}}
  butir_tak_ternilai: {judul: banyaknya butir kurang yang tanpa harga, jumlah: {dari: hasil_diperiksa, kolom: tak_ternilai}}
  butir_dinilai:
    setiap:
      dari: kontrak.barang
      dengan: {setempat: hasil_diperiksa}
      turunan:
        senama: {saring: {dari: hasil_diperiksa, kolom: uraian, seperti: uraian}}
        sejenis: {saring: {dari: kontrak.barang, kolom: uraian, seperti: uraian}}
        banyak_senama: {banyak: {dari: senama}}
        banyak_sejenis: {banyak: {dari: sejenis}}
        banyak_kurang: {jumlah: {dari: senama, kolom: tidak_lengkap}}
        semua_datang: {jumlah: {dari: senama, kolom: datang}}
        semua_diperiksa: {jumlah: {dari: senama, kolom: dipesan}}
        semua_dipesan: {jumlah: {dari: sejenis, kolom: kuantitas}}
        # Butir senama dikenali dari tempatnya; tanpa itu kekurangannya dibagi sebanding.
        cara_menilai:
          tabel:
            baris:
              - {bila: {semua_datang: {ada: tidak}}, maka: lengkap}
              - {bila: {banyak_senama: 0}, maka: lengkap}
              - {bila: {senama.tak_ternilai: 1}, maka: lengkap}
              - {bila: {banyak_kurang: 0, kontrak.banyak_adendum: 0}, maka: lengkap}
              - {bila: {banyak_kurang: 0, senama.satuan_datang: {bukan: satuan}}, maka: lengkap}
              - {bila: {senama.satuan_datang: {bukan: satuan}}, maka: satuan lain}
              - {bila: {banyak_senama: {bukan: banyak_sejenis}}, maka: sebanding}
              - {bila: {setempat.uraian: {bukan: uraian}}, maka: sebanding}
              - {bila: {setempat.datang: {ada: ya}}, maka: setempat}
              - maka: sebanding
        bagian_pemeriksaan: {nilai: kuantitas kali semua_datang dibagi semua_diperiksa, desimal: 6, bila_pembagi_nol: 0}
        bagian_kontrak: {nilai: kuantitas kali semua_datang dibagi semua_dipesan, desimal: 6, bila_pembagi_nol: 0}
        kuantitas_datang:
          tabel:
            baris:
              - {bila: {cara_menilai: lengkap}, maka: "{kuantitas}"}
              - {bila: {cara_menilai: setempat}, maka: "{setempat.datang}"}
              - {bila: {cara_menilai: satuan lain}, maka: "{bagian_pemeriksaan}"}
              - maka: "{bagian_kontrak}"
        kuantitas_diterima: {judul: kuantitas yang diterima, nilai: terkecil (0 + kuantitas_datang) dan kuantitas}
        diragukan: # mungkin diterima pada pemeriksaan lain
          tabel:
            baris:
              - {bila: {banyak_senama: 0, banyak_dikenal: {ada: ya, di_atas: 0}, kuantitas: {ada: ya, di_atas: 0}}, maka: ragu}
              - {bila: {banyak_senama: 0}, maka: pasti}
              - {bila: {senama.satuan_datang: {bukan: satuan}}, maka: pasti}
              - {bila: {senama.datang: {ada: tidak}, senama.volume_diterima: {ada: ya}, senama.dipesan: {ada: ya}, semua_dipesan: {ada: ya, sampai: semua_diperiksa}}, maka: pasti} # berita acaranya yang ditanyakan
              - {bila: {cara_menilai: lengkap, banyak_kurang: 0, semua_dipesan: {ada: ya, di_atas: semua_datang}}, maka: ragu}
              - maka: pasti
        harga: {nilai: kuantitas kali harga_satuan}
        harga_diterima: {judul: harga yang diterima, nilai: kuantitas_diterima kali harga_satuan}
  harga_butir: {jumlah: {dari: butir_dinilai, kolom: harga}}
  harga_butir_diterima: {judul: harga butir yang diterima, jumlah: {dari: butir_dinilai, kolom: harga_diterima}}
  butir_diragukan: {saring: {dari: butir_dinilai, kolom: diragukan, sama: [ragu]}}
  sebutan_diragukan: {judul: butir yang tidak seluruhnya diperiksa, gabung: {dari: butir_diragukan, kolom: uraian, pemisah: ";"}}
  # Sebanding, karena harga satuan mungkin belum termasuk PPN. Adendum yang menurunkan nilai sebesar kekurangan itu tidak dipotong lagi.
  nilai_menurut_awal:
    nilai: kontrak.nilai_awal kali harga_butir_diterima dibagi kontrak.jumlah_barang_awal
    bulat_seperti: [kontrak.nilai_awal, kontrak.jumlah_barang_awal]
    bila_pembagi_nol: 0
  di_atas_awal: {nilai: terbesar (kontrak.nilai dikurangi nilai_menurut_awal) dan 0}
  di_bawah_awal: {nilai: terbesar (nilai_menurut_awal dikurangi kontrak.nilai) dan 0}
  harga_dinilai:
    tabel:
      baris:
        - {bila: {di_atas_awal: {ada: ya, sampai: 1}, di_bawah_awal: {ada: ya, sampai: 1000}, kontrak.banyak_adendum: {di_atas: 0}}, maka: "{harga_butir}"}
        - maka: "{harga_butir_diterima}"
  nilai_diterima:
    judul: nilai pekerjaan yang diterima
    nilai: kontrak.nilai kali harga_dinilai dibagi harga_butir
    bulat_seperti: [kontrak.nilai, harga_butir]
    bila_pembagi_nol: 0
  kurang_diterima:
    tabel:
      baris:
        - {bila: {butir_kurang: {ada: ya, sampai: 0}, kontrak.banyak_adendum: 0}, maka: 0}
        - {bila: {harga_butir_diterima: {bukan: harga_butir}}, maka: 1}
        - maka: 0
  nilai_hasil: {judul: nilai pekerjaan yang diterima, tabel: {baris: [{bila: {kurang_diterima: 1}, maka: "{nilai_diterima}"}, {maka: "{kontrak.nilai}"}]}}
  nilai_tidak_diterima: {nilai: kontrak.nilai dikurangi nilai_hasil}
