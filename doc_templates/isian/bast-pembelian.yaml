# Isian naskah bast-pembelian: lihat ../isian.yaml untuk arti kuncinya.
# Serah terima atas nota pesanan: tanpa naskah kontrak dan tanpa berita acara pemeriksaan tersendiri.

kop: perangkat-daerah
di_luar_baris:
  judul: Berita acara serah terima pembelian
  kapan: ketika sisa pesanan diserahkan
  berulang: true
  sesudah: {pembelian-katalog: [tidak-wajib, dikecualikan]}
isian:
  rincian:
    judul: yang diserahterimakan
    tipe: daftar
    kolom:
      uraian: {judul: uraian dan spesifikasi, tipe: paragraf}
      volume: {judul: volume dan satuan, tipe: ukuran}
      keterangan: {judul: keterangan, tipe: paragraf, wajib: false}
      setara: {judul: jumlahnya dalam satuan pesanan, tipe: bilangan, dinilai: true, wajib: false, dapat_diduga: true} # hanya ditanyakan bila satuannya lain
  lengkap: {judul: semuanya diterima sesuai pesanan, tipe: ya-tidak, wajib: false} # bila tidak, setiap volumenya ditanyakan
  wakil: {judul: nama penanda tangan dari penyedia, tipe: teks, wajib: false}
turunan:
  rincian_terdahulu: {gabung: {dari: sebelumnya.bast_pembelian, kolom: rincian}}
  butir_terdahulu: # kolom yang sudah dihitung naskah asalnya tetap berlaku
    setiap:
      dari: rincian_terdahulu
      turunan:
        volume_dinilai: {pakai: {yang_ada: [setara, volume]}}
        kuantitas: {nilai: 1 kali volume_dinilai, desimal: 6}
        jumlah: {pakai: {yang_ada: [0]}}
  rincian:
    setiap:
      dari: rincian
      dengan: {pesanan: sebelumnya.nota_pesanan.rincian}
      turunan:
        uraian: {pakai: {yang_ada: [pesanan.uraian]}}
        # Serah terima berikutnya mengusulkan sisanya, dan boleh menyebut sebagian butir saja.
        senama: {saring: {dari: sebelumnya.nota_pesanan.rincian, kolom: uraian, seperti: uraian}}
        terdahulu: {saring: {dari: butir_terdahulu, kolom: uraian, seperti: uraian}}
        sudah_datang: {jumlah: {dari: terdahulu, kolom: kuantitas}}
        volume_pesanan: {pakai: {yang_ada: [pesanan.volume, senama.volume]}}
        dipesan: {nilai: 1 kali volume_pesanan, desimal: 6}
        sisa: {nilai: terbesar (dipesan dikurangi sudah_datang) dan 0}
        satuan_pesanan: {satuan: {dari: volume_pesanan}}
        volume_sisa:
          tabel: {baris: [{bila: {naskah_ke: {di_atas: 1}, volume_pesanan: {ada: ya}, sisa: {ada: ya}, satuan_pesanan: {ada: ya}}, maka: "{sisa} {satuan_pesanan}"}]}
        volume_diharapkan: {pakai: {yang_ada: [volume_sisa, pesanan.volume]}}
        volume:
          tabel:
            baris:
              - {bila: {lengkap: {ada: ya, sama: [tidak]}}, maka: "{volume_diharapkan}", menduga: {volume: sebanyak yang dipesan}}
              - maka: "{volume_diharapkan}"
        harga_satuan: {judul: harga satuan dalam nota pesanan, pakai: {yang_ada: [pesanan.harga_satuan, senama.harga_satuan]}}
        satuan_datang: {satuan: {dari: volume}}
        volume_dinilai:
          tabel:
            baris:
              - {bila: {setara: {ada: ya}}, maka: "{setara}"}
              - {bila: {satuan_datang: {seperti: satuan_pesanan}}, maka: "{volume}"}
              - bila: {satuan_datang: {bukan: satuan_pesanan}}
                maka: "{volume}"
                menduga: {setara: sebanyak angka yang tertulis}
              - maka: "{volume}"
        datang: {nilai: 1 kali volume_dinilai, desimal: 6}
        # Angka tanpa satuan menghitung apa yang dipesan: 7 dari "10 unit" dicetak "7 unit".
        tertulis_bersatuan: {kalimat: {bunyi: "{volume} {satuan_pesanan}"}}
        satuan_gabungan: {satuan: {dari: tertulis_bersatuan}}
        satuan_tersirat: {tabel: {baris: [{bila: {satuan_gabungan: {seperti: satuan_pesanan}}, maka: "{satuan_pesanan}"}]}}
        tak_terhitung: {tabel: {baris: [{bila: {volume: {ada: ya}, datang: {ada: tidak}, dipesan: {ada: ya}}, maka: 1}, {maka: 0}]}}
        berketerangan: # "kurang 5 rim" bukan lima yang datang
          tabel:
            baris:
              - {bila: {satuan_gabungan: {ada: ya}}, maka: 0}
              - {bila: {setara: {ada: tidak}, tertulis_bersatuan: {ada: ya}, datang: {ada: ya, sampai: dipesan}, dipesan: {ada: ya}}, maka: 1}
              - maka: 0
        berlebih: {tabel: {baris: [{bila: {naskah_ke: 1, datang: {ada: ya, di_atas: dipesan}, dipesan: {ada: ya}}, maka: 1}, {maka: 0}]}}
        hasil_kali: {nilai: terbesar (harga_satuan kali volume_dinilai) dan 0}
        jumlah: {judul: jumlah harga, pakai: {yang_ada: [hasil_kali, pesanan.jumlah]}} # volume boleh tanpa angka: `LS`
  nilai: {judul: nilai yang diserahterimakan, jumlah: {dari: rincian, kolom: jumlah}}
  nilai_terdahulu: {judul: nilai serah terima sebelumnya, jumlah: {dari: butir_terdahulu, kolom: jumlah}}
  selisih_pesanan: {nilai: sebelumnya.nota_pesanan.nilai dikurangi nilai dikurangi nilai_terdahulu}
  belum_diterima: # menjadi pekerjaan: `susulan` dalam tindak-lanjut.yaml. Selisih Rp1 hanya pembulatan.
    tabel: {baris: [{bila: {selisih_pesanan: {ada: ya, di_atas: 1}}, maka: "{selisih_pesanan}"}]}
  # Siapa yang mengantar sering belum diketahui: ia menulis namanya dengan tangan.
  penyerah: {baris: {isi: [{nama: "{pemenang.wakil.nama}"}]}}
  penyerah_disebut: {saring: {dari: penyerah, kolom: nama, ada: true}}
  wakil: {ambil: {dari: penyerah_disebut, kolom: nama}}
