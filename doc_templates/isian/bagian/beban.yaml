# Anggaran yang dibebani satu pembayaran. Di atasnya naskah menurunkan tahun_beban dan tahun_paket.
# Sesudah tahun paketnya, isian ini diusulkan dari pembayaran terdahulu pada tahun yang sama, lalu dari paket.

isian:
  sumber_dana_beban: {judul: sumber dana pembayaran ini, tipe: teks, wajib: false}
  kode_rekening_beban: {judul: kode rekening pembayaran ini, tipe: teks, wajib: false}
  kegiatan_beban: {judul: kegiatan yang dibebani pembayaran ini, tipe: teks, wajib: false}

turunan:
  tahun_berganti: {tabel: {baris: [{bila: {tahun_beban: {ada: ya, di_atas: tahun_paket}}, maka: 1}, {maka: 0}]}}
  beban_terdahulu: {saring: {dari: sebelumnya.ba_pembayaran, kolom: tahun_beban, seperti: tahun_beban}} # naskah lain menggantinya
  tahun_sumber: # tahun terakhir yang disebut sumber dana paket
    tabel:
      baris:
        - {bila: {tahun_sumber_dana: {ada: ya}}, maka: "{tahun_sumber_dana}"}
        - {bila: {sumber_dana: {ada: ya, kata: [tahun anggaran, TA]}}, maka: "{tahun_paket}"}
  sumber_berlanjut:
    tabel:
      baris:
        - {bila: {sumber_dana: {ada: tidak}}, maka: 0}
        - {bila: {tahun_beban: {ada: ya, sampai: tahun_sumber}}, maka: 1}
        - {bila: {tahun_sumber: {ada: ya}}, maka: 0}
        - {bila: {tahun_jamak: {ada: ya, sama: [ya]}}, maka: 1}
        - {bila: {sumber_dana: [APBD, BLUD]}, maka: 1} # ada setiap tahun
        - maka: 0
  sumber_dana_beban:
    tabel:
      baris:
        - {bila: {tahun_berganti: 1, beban_terdahulu.sumber_dana_beban: {ada: ya}}, maka: "{beban_terdahulu.sumber_dana_beban}"}
        - {bila: {tahun_berganti: 1, sumber_berlanjut: 1}, maka: "{sumber_dana}"}
  kode_rekening_beban:
    tabel:
      baris:
        - {bila: {tahun_berganti: 1, beban_terdahulu.kode_rekening_beban: {ada: ya}}, maka: "{beban_terdahulu.kode_rekening_beban}"}
        - {bila: {tahun_berganti: 1, sumber_berlanjut: 0, kode_rekening: {ada: ya}}, maka: "{kode_rekening}"} # dipastikan bila dananya berganti
  kegiatan_beban:
    tabel: {baris: [{bila: {tahun_berganti: 1, beban_terdahulu.kegiatan_beban: {ada: ya}}, maka: "{beban_terdahulu.kegiatan_beban}"}]}
  rekening_dibebani: {judul: kode rekening yang dibebani, pakai: {yang_ada: [kode_rekening_beban, kode_rekening]}} # untuk rekap
