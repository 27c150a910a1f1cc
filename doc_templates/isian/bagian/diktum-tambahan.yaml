# Diktum tambahan sebuah keputusan, untuk satu paket. Dicetak sebelum diktum terakhir, yang nomornya ikut bergeser.

isian:
  ketentuan_tambahan: # boleh ditulis sebagai daftar teks
    judul: ketentuan tambahan
    tipe: daftar
    wajib: false
    kolom:
      bunyi: {judul: bunyi ketentuan tambahan, tipe: paragraf}
turunan:
  diktum_tambahan: {judul: banyaknya diktum tambahan, banyak: {dari: ketentuan_tambahan}}
