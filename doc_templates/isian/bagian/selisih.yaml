# Baris di antara butir-butir sebuah tabel dan jumlah akhirnya, supaya tabel itu berjumlah benar; tanpa selisih tidak ada baris.
# Di atas `{sertakan: selisih}` naskah menurunkan:
#   jumlah_butir, jumlah_akhir
#   ppn_terpisah    PPN yang belum ada dalam butir, atau 0
#   sebab_selisih   nama untuk sisanya

turunan:
  sisa_tambah: {judul: kekurangan jumlah butir, nilai: jumlah_akhir dikurangi jumlah_butir dikurangi ppn_terpisah}
  sisa_kurang: {judul: kelebihan jumlah butir, nilai: jumlah_butir + ppn_terpisah dikurangi jumlah_akhir}
  calon_selisih:
    judul: baris selisih yang mungkin
    baris:
      isi:
        - {uraian: Jumlah, jumlah: "{jumlah_butir}"}
        - {uraian: Ditambah PPN, jumlah: "{ppn_terpisah}"}
        - {uraian: "Ditambah {sebab_selisih}", jumlah: "{sisa_tambah}"}
        - {uraian: "Dikurangi {sebab_selisih}", jumlah: "{sisa_kurang}"}
  berselisih: {judul: adanya selisih, tabel: {baris: [{bila: {jumlah_butir: {bukan: jumlah_akhir}}, maka: 1}]}}
  selisih_diuji:
    judul: baris selisih beserta tandanya
    setiap: {dari: calon_selisih, bila_ada: berselisih, turunan: {positif: {menurut: {nilai: jumlah, sejak: {"0,01": 1}}}}}
  baris_selisih: {judul: baris selisih, saring: {dari: selisih_diuji, kolom: positif, ada: true}}
