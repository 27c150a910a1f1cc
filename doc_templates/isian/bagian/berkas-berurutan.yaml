# `berkas_bernama` (berkas.yaml) menurut tanggalnya, tanpa yang bertanggal sesudah naskah ini. Yang sehari tetap menurut urutan SOP.

turunan:
  hari_naskah: {pakai: {yang_ada: [tanggal]}}
  berkas_berumur:
    judul: naskah terdahulu
    setiap:
      dari: berkas_bernama
      turunan:
        umur: {judul: umur naskah dalam hari, nilai: hari dari tanggal sampai hari_naskah}
        mendahului: {judul: hari sesudah naskah ini, nilai: hari dari hari_naskah sampai tanggal}
        menyusul: {tabel: {baris: [{bila: {mendahului: {ada: ya, di_atas: 0}}, maka: true}, {maka: false}]}}
  berkas_sudah_ada: {judul: naskah terdahulu, saring: {dari: berkas_berumur, kolom: menyusul, selain: [true]}}
  berkas_berurutan: {judul: naskah terdahulu, urut: {dari: berkas_sudah_ada, kolom: umur, tertinggi: true}}
