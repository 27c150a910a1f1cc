# Isian naskah survei-harga: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
premis: {spk-survei: [dilakukan]}
isian:
  harga: # satu baris setiap barang/jasa dan sumbernya
    judul: harga yang ditemukan
    tipe: daftar
    kolom:
      uraian: {judul: barang atau jasa, tipe: paragraf}
      sumber: {judul: sumber informasi harga, tipe: teks}
      dilihat: {judul: tanggal informasi, tipe: tanggal}
      harga: {judul: harga termasuk pajak, tipe: rupiah}
      mutu: {judul: kualitas, tipe: teks, wajib: false}
      pengiriman: {judul: waktu dan biaya pengiriman, tipe: teks, wajib: false}
  catatan: {judul: catatan survei, tipe: paragraf, wajib: false}
turunan:
  harga:
    setiap:
      dari: harga
      turunan:
        uraian: {pakai: {yang_ada: [nama_paket]}}
        dilihat: {pakai: {yang_ada: [tanggal]}}
