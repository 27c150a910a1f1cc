# Judul dan jumlah bagian sebuah daftar harga, menurut kolom `bagian`-nya. Di atasnya naskah menurunkan:
#   butir_berbagian   butir yang mempunyai bagian
#   butir_daftar      semua butir, dengan `nama_bagian` seperti pertama kali diketik; kosong bila tidak ada yang mempunyai bagian
# Butirnya tetap dalam urutan ketikan, dan hanya diturunkan dengan `setiap`, supaya dapat disunting di halaman.

turunan:
  butir_berkunci:
    judul: butir beserta bagiannya
    setiap:
      dari: butir_daftar
      turunan:
        kunci: {tabel: {baris: [{bila: {nama_bagian: {ada: ya}}, maka: "bagian {nama_bagian}"}, {maka: tanpa bagian}]}}
  butir_bergeser: {judul: butir di atas setiap butir, baris: {isi: [{kunci: tanpa bagian}, butir_berkunci]}}
  butir_berbatas:
    judul: butir beserta batas bagiannya
    setiap:
      dari: butir_berkunci
      dengan: {atas: butir_bergeser}
      turunan:
        judul_bagian: {judul: bagian pekerjaan, tabel: {baris: [{bila: {kunci: {bukan: atas.kunci}}, maka: "{nama_bagian}"}]}}
        bagian_di_atas: {tabel: {baris: [{bila: {kunci: {bukan: atas.kunci}}, maka: "{atas.nama_bagian}"}]}}
  butir_pembuka: {judul: butir pertama setiap bagian, saring: {dari: butir_berbatas, kolom: judul_bagian, ada: true}}
  jumlah_bagian: {judul: jumlah setiap bagian, kelompok: {dari: butir_daftar, menurut: nama_bagian, jumlah: {jumlah: jumlah}}}
  # Jumlah sebuah bagian dicetak di atas butir pertama sesudahnya. Bagian terakhir, dan yang terselang bagian lain, dijumlahkan di akhir.
  bagian_dinilai:
    judul: jumlah setiap bagian
    setiap:
      dari: jumlah_bagian
      turunan:
        pembuka: {saring: {dari: butir_pembuka, kolom: judul_bagian, seperti: nama}}
        banyak_pembuka: {banyak: {dari: pembuka}}
        letak_jumlah:
          tabel:
            baris:
              - {bila: {nama: {ada: tidak}}, maka: tidak dijumlahkan}
              - {bila: {banyak_pembuka: {di_atas: 1}}, maka: akhir}
              - {bila: {butir_daftar.nama_bagian: {ada: tidak}}, maka: tengah}
              - {bila: {nama: {bukan: butir_daftar.nama_bagian}}, maka: tengah}
              - maka: akhir
  bagian_tengah: {judul: jumlah bagian, saring: {dari: bagian_dinilai, kolom: letak_jumlah, sama: [tengah]}}
  bagian_akhir: {judul: jumlah bagian, saring: {dari: bagian_dinilai, kolom: letak_jumlah, sama: [akhir]}}
  butir_per_bagian:
    judul: butir menurut bagiannya
    setiap:
      dari: butir_berbatas
      turunan:
        bagian_selesai: {judul: jumlah bagian, saring: {dari: bagian_tengah, kolom: nama, seperti: bagian_di_atas}}
