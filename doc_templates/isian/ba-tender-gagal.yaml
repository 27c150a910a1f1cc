# Isian naskah ba-tender-gagal: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini.

pelengkap: {judul: Berita acara tender/seleksi gagal, kapan: "setelah tender-seleksi/9 huruf b, atau bila tender/seleksi gagal karena sebab lain"}
mungkin: [kuorum-penawaran-perpanjangan, cepat-penawaran, cepat-perpanjangan]
fakta: [jumlah_penawaran, jumlah_penawaran_perpanjangan]
parameter: [kuorum_penawaran]
isian:
  tempat: {judul: tempat rapat, tipe: teks}
  sebab:
    judul: sebab kegagalan
    tipe: daftar
    kolom:
      uraian: {judul: sebab kegagalan, tipe: paragraf}
  sebab_lain:
    judul: sebab kegagalan selain jumlah penawaran
    tipe: daftar
    wajib: false
    kolom:
      uraian: {judul: sebab kegagalan, tipe: paragraf}
  tindak_lanjut:
    judul: tindak lanjut
    tipe: daftar
    kolom:
      uraian: {judul: tindak lanjut, tipe: paragraf}
