# Isian naskah kuitansi: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
di_luar_baris:
  judul: Kuitansi
  kapan: ketika sisa pesanan dibayar
  berulang: true
  sesudah: {pembelian-katalog: [tidak-wajib, dikecualikan]}
mungkin: [bentuk-kontrak]
isian:
  jumlah_pembayaran: {judul: jumlah pembayaran termasuk pajak, tipe: rupiah}
  bukti_pembelian: {judul: nomor dan tanggal nota atau faktur penyedia, tipe: teks, wajib: false}
  bukti_pembelian_tanggal: {judul: tanggal nota atau faktur penyedia, tipe: tanggal, wajib: false}
  rekening: {judul: bank dan nomor rekening penyedia, tipe: teks, wajib: false}
  wakil: {judul: nama penanda tangan dari penyedia, tipe: teks, wajib: false}
turunan:
  # Pesanan yang datang bertahap: setiap kuitansi mengusulkan serah terima pertama yang belum lunas.
  banyak_serah_terima: {banyak: {dari: sebelumnya.bast_pembelian}}
  serah_terima_ke: {judul: serah terima terakhir sampai tanggal kuitansi, nilai: terbesar banyak_serah_terima dan 1}
  bertahap: {tabel: {baris: [{bila: {naskah_ke: {di_atas: 1}}, maka: 1}, {bila: {banyak_serah_terima: {di_atas: 1}}, maka: 1}]}}
  dibayar_sebelumnya: {judul: jumlah kuitansi sebelumnya, jumlah: {dari: sebelumnya.kuitansi, kolom: jumlah_pembayaran}}
  serah_terima:
    setiap:
      dari: sebelumnya.bast_pembelian
      bila_ada: bertahap
      turunan:
        # Keduanya dihitung bast-pembelian.yaml; nol hanya bila di sana kosong.
        nilai: {pakai: {yang_ada: [0]}}
        nilai_terdahulu: {pakai: {yang_ada: [0]}}
        nilai_sampai_kini: {nilai: nilai + nilai_terdahulu}
        sisa: {nilai: terkecil (nilai_sampai_kini dikurangi dibayar_sebelumnya) dan nilai}
        terutang: {tabel: {baris: [{bila: {sisa: {ada: ya, di_atas: 0}}, maka: 1}]}}
  belum_lunas: {saring: {dari: serah_terima, kolom: terutang, ada: true}}
  sisa_pertama: {ambil: {dari: belum_lunas, kolom: sisa, ke: 1}}
  seluruh_pesanan: {pakai: {yang_ada: [sebelumnya.nota_pesanan.nilai, kontrak.nilai]}}
  butir_datang:
    setiap:
      dari: sebelumnya.bast_pembelian.rincian
      turunan:
        jumlah: {pakai: {yang_ada: [0]}} # dihitung bast-pembelian.yaml
        dalam_pesanan: {saring: {dari: sebelumnya.nota_pesanan.rincian, kolom: uraian, seperti: uraian}}
        asing: {tabel: {baris: [{bila: {dalam_pesanan.uraian: {ada: ya}}, maka: 0}, {maka: 1}]}}
  butir_asing: {jumlah: {dari: butir_datang, kolom: asing}} # harganya tidak diketahui; pemeriksaan meminta uraiannya dicocokkan
  nilai_datang: {judul: nilai yang diserahterimakan, jumlah: {dari: butir_datang, kolom: jumlah}}
  harga_dipesan: {jumlah: {dari: sebelumnya.nota_pesanan.rincian, kolom: jumlah}}
  belum_datang: {nilai: harga_dipesan dikurangi nilai_datang}
  pesanan_sekaligus: # kuitansi pertama: yang sudah datang. Selisih Rp1 hanya pembulatan.
    tabel:
      baris:
        - bila: {naskah_ke: 1, nilai_datang: {ada: ya, di_atas: 0, sampai: seluruh_pesanan}, belum_datang: {ada: ya, di_atas: 1}, butir_asing: 0}
          maka: "{nilai_datang}"
        - {bila: {naskah_ke: 1}, maka: "{seluruh_pesanan}"}
  jumlah_pembayaran: {pakai: {yang_ada: [sisa_pertama, pesanan_sekaligus]}}
  nilai: {pakai: {yang_ada: [jumlah_pembayaran]}} # untuk `kelipatan`
  bulat: {sertakan: kelipatan}
  dibayar_seluruhnya: {judul: jumlah sampai kuitansi ini, nilai: jumlah_pembayaran + dibayar_sebelumnya}
  serah_terima_diuji:
    setiap: {dari: belum_lunas, turunan: {dibayar: {tabel: {baris: [{bila: {dibayar_seluruhnya: {ada: ya, di_atas: nilai_terdahulu}}, maka: 1}]}}}}
  serah_terima_dibayar: {judul: serah terima yang dibayar, saring: {dari: serah_terima_diuji, kolom: dibayar, ada: true}}
  nilai_pesanan: {pakai: {yang_ada: [sebelumnya.nota_pesanan.nilai, kontrak.nilai, 0]}}
  tanggal_penyerahan: {pakai: {yang_ada: [serah_terima_dibayar.tanggal, sebelumnya.bast_pembelian.tanggal, tanggal, hari_akun]}}
  ppn_menurut_kontrak: {pakai: {yang_ada: [0]}}
  pajak: {sertakan: pajak}
  transaksi: {nilai: terbesar (0 + jumlah_pembayaran) dan nilai_pesanan} # pesanan yang dibayar sebagian tidak menjadi belanja kecil
  diterima: {judul: jumlah yang diterima penyedia, pakai: {yang_ada: [sesudah_pajak]}}
  wakil: {pakai: {yang_ada: [serah_terima_dibayar.wakil, sebelumnya.bast_pembelian.wakil]}}
  # Rekening dicetak bila diketahui, tetapi tidak ditanyakan.
  rekening_dikenal:
    tabel:
      baris:
        - {bila: {pemenang.rekening.tertulis: {ada: ya}}, maka: "{pemenang.rekening.tertulis}"}
        - bila: {pemenang.rekening.bank: {ada: ya}, pemenang.rekening.nomor: {ada: ya}, pemenang.rekening.atas_nama: {ada: ya}}
          maka: "{pemenang.rekening.bank} {pemenang.rekening.nomor} atas nama {pemenang.rekening.atas_nama}"
        - {bila: {pemenang.rekening.bank: {ada: ya}, pemenang.rekening.nomor: {ada: ya}}, maka: "{pemenang.rekening.bank} {pemenang.rekening.nomor}"}
  rekening: {cadangan: true, pakai: {yang_ada: [rekening_dikenal]}}
  macam_pembayaran: {kalimat: {bunyi: pembelian}}
  lintas_tahun: {pakai: {yang_ada: [0]}}
  hari_perikatan: {pakai: {yang_ada: [sebelumnya.nota_pesanan.tanggal, hari_akun]}}
  harus_disetor: {pakai: {yang_ada: [0]}}
  bukti: {sertakan: bukti-bayar}
  beban_terdahulu: {saring: {dari: sebelumnya.kuitansi, kolom: tahun_beban, seperti: tahun_beban}}
