# Kesimpulan sebuah jawaban sanggah, untuk premisnya. Naskah yang menyertakannya memberi `pokok_sanggah`, `benar`, dan
# `diterima_sebelumnya`. Dari beberapa sanggah cukup satu yang diterima.

turunan:
  pokok_benar: {saring: {dari: pokok_sanggah, kolom: benar, sama: [true]}}
  pokok_mungkin_benar: {saring: {dari: pokok_sanggah, kolom: benar, selain: [false]}}
  banyak_mungkin_benar: {banyak: {dari: pokok_mungkin_benar}}
  menerima:
    judul: surat ini menyatakan sanggah, atau salah satu pokoknya, benar
    tabel:
      baris:
        - {bila: {benar: {ada: ya, sama: [ya]}}, maka: true}
        - {bila: {pokok_benar.benar: {ada: ya}}, maka: true}
  menolak:
    judul: surat ini menyatakan sanggah, atau semua pokoknya, tidak benar
    tabel:
      baris:
        - {bila: {naskah_sejenis: {di_atas: naskah_ke}}, maka: false}
        - {bila: {diterima_sebelumnya.benar: {ada: ya}}, maka: false}
        - {bila: {benar: {ada: ya, sama: [tidak]}}, maka: true}
        - {bila: {banyak_mungkin_benar: {ada: ya, sampai: 0}}, maka: true}
