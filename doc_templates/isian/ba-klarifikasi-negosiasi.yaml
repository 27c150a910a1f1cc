# Isian naskah ba-klarifikasi-negosiasi: lihat ../isian.yaml untuk arti kuncinya.
# Ada tidaknya negosiasi dibaca dari `penawaran.harga_negosiasi` peringkat pertama; rinciannya hanya dicetak bila ada,
# dan alasannya hanya bila tidak ada. `klarifikasi: []` berarti tidak ada yang perlu diklarifikasi.

kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
lanjutan: [pernyataan-gagal, harga-penawaran, negosiasi-biaya]
fakta: [sebab_gagal]
dilewati: {pernyataan-gagal: [pokja, pa-kpa]}
premis:
  kuorum-penawaran: [{nilai: terpenuhi, tiada_bila: tanpa_pemenang}, {nilai: kurang, tiada_bila: tanpa_pemenang}]
  pernyataan-gagal: [tidak-gagal, {nilai: pokja, tiada_bila: tanpa_calon}, pa-kpa]
  harga-penawaran: [menurut-penawaran, {nilai: negosiasi, kecuali: tanpa_negosiasi}, e-reverse-auction]
  negosiasi-biaya: [tercapai, {nilai: tidak-tercapai, bercabang: ya}]
isian:
  tempat: {judul: tempat klarifikasi, tipe: teks}
  klarifikasi:
    judul: klarifikasi
    tipe: daftar
    boleh_kosong: true
    kolom:
      hal: {judul: hal yang diklarifikasi, tipe: paragraf}
      penjelasan: {judul: penjelasan peserta, tipe: paragraf}
      kesimpulan: {judul: kesimpulan, tipe: paragraf, dinilai: true}
  rincian_negosiasi:
    judul: rincian negosiasi
    tipe: daftar
    kolom:
      uraian: {judul: butir pekerjaan, tipe: paragraf}
      semula: {judul: harga semula (termasuk PPN), tipe: rupiah}
      menjadi: {judul: harga hasil negosiasi (termasuk PPN), tipe: rupiah}
  alasan_tanpa_negosiasi: {judul: alasan tidak ada negosiasi, tipe: teks}
  kesepakatan:
    judul: kesepakatan
    tipe: daftar
    wajib: false
    kolom:
      uraian: {judul: isi kesepakatan, tipe: paragraf}
turunan: # di luar tender, harga yang tidak dirinci dinegosiasikan sebagai satu butir
  harga_semula: {pakai: {yang_ada: [pemenang.penawaran.harga_terkoreksi, pemenang.penawaran.harga]}}
  seluruh_paket:
    baris: {isi: [{uraian: "{nama_paket}", semula: "{harga_semula}", menjadi: "{pemenang.penawaran.harga_negosiasi}", oleh: "{pemilih}"}]}
  satu_butir: {saring: {dari: seluruh_paket, kolom: oleh, ada: true}}
  rincian_negosiasi:
    setiap:
      dari: rincian_negosiasi
      dengan: {butir: satu_butir}
      turunan:
        uraian: {pakai: {yang_ada: [butir.uraian]}}
        semula: {pakai: {yang_ada: [butir.semula]}}
        menjadi: {pakai: {yang_ada: [butir.menjadi]}}
  tempat: {cadangan: true, pakai: {yang_ada: [sebelumnya.ba_reviu_dpp.tempat]}}
  cadangan_lulus: {banyak: {dari: cadangan}}
  alasan_diketik: {judul: alasan tidak ada negosiasi, pakai: {yang_ada: [alasan_tanpa_negosiasi]}}
  alasan_tanpa_negosiasi:
    tabel: {baris: [{bila: {keputusan.harga_penawaran: menurut-penawaran, cadangan_lulus: {ada: ya, di_atas: 0}}, maka: penawaran yang lulus lebih dari satu}]}
  dinegosiasikan:
    tabel:
      baris:
        - {bila: {keputusan.negosiasi_biaya: {ada: ya}}, maka: true}
        - {bila: {keputusan.harga_penawaran: negosiasi}, maka: true}
        # Menurut hukum nasional, seleksi yang masih berjalan akan dinegosiasikan sesudah masa sanggah.
        - {bila: {keputusan.pernyataan_gagal: tidak-gagal, jenis_paket: konsultansi, kasus_menunggu: ya, alasan_diketik: {ada: tidak}}, maka: true}
        - {bila: {keputusan.pernyataan_gagal: {ada: tidak}, pemilih: {ada: tidak}, jenis_paket: konsultansi, alasan_diketik: {ada: tidak}}, maka: true}
        - {maka: false}
  tanpa_calon:
    judul: tidak ada calon pemenang yang dapat diklarifikasi
    tabel: {baris: [{bila: {fakta.sebab_gagal: [tidak-ada-yang-lulus, penawaran-tidak-dapat-diunduh]}, maka: true}]}
  sebutan_pemilihan: {sertakan: tender-atau-seleksi}
  sebutan_penawar:
    judul: sebutan penawar yang diklarifikasi
    tabel:
      baris:
        - {bila: {pemilih: {ada: ya}}, maka: calon penyedia}
        - {bila: {keputusan.pernyataan_gagal: [pokja, pa-kpa]}, maka: peserta}
        - {maka: peringkat pertama}
  metode_langsung:
    judul: pengadaan langsung atau penunjukan langsung
    tabel: {baris: [{bila: {metode: [pengadaan-langsung, penunjukan-langsung]}, maka: true}, {maka: false}]}
  sisa_penawaran: {sertakan: tanpa-pemenang}
  tanpa_negosiasi:
    judul: naskah ini menyatakan bahwa harganya tidak dinegosiasikan
    tabel: {baris: [{bila: {dinegosiasikan: tidak, pemenang.penawaran.harga_negosiasi: {ada: tidak}}, maka: true}]}
  banyak_klarifikasi: {banyak: {dari: klarifikasi}}
  acara:
    judul: yang dilaksanakan atas penawaran
    tabel:
      baris:
        - {bila: {banyak_klarifikasi: {ada: ya, sampai: 0}, tanpa_negosiasi: {ada: ya}}, maka: penelitian}
        - {bila: {banyak_klarifikasi: {ada: ya, sampai: 0}}, maka: negosiasi}
        - {bila: {tanpa_negosiasi: {ada: ya}}, maka: klarifikasi}
        - {maka: klarifikasi dan negosiasi}
