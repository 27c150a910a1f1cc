# Isian naskah keputusan-reviu-hasil: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [reviu-hasil-pemilihan]
keputusan_setara: {reviu-hasil-pemilihan: kontrak-reviu}
kop: perangkat-daerah
lanjutan: [pa-merangkap-ppk]
premis:
  reviu-hasil-pemilihan: [disetujui, ditolak]
  kontrak-reviu: [ditolak]
  pa-merangkap-ppk: [ppk, {nilai: pa-kpa, bercabang: ya}]
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  butir_reviu:
    judul: butir reviu
    tipe: daftar
    kolom:
      uraian: {judul: butir reviu, tipe: paragraf}
      sesuai: {judul: sesuai menurut reviu, tipe: ya-tidak}
      catatan: {judul: catatan, tipe: paragraf, dinilai: true, wajib: false}
  alasan_penolakan: # hanya dicetak bila hasil pemilihan ditolak
    judul: alasan penolakan
    tipe: daftar
    kolom:
      uraian: {judul: alasan penolakan, tipe: paragraf}
  bukti_dukung: # hanya dicetak bila hasil pemilihan ditolak
    judul: bukti dukung
    tipe: daftar
    kolom:
      uraian: {judul: bukti dukung, tipe: paragraf}
turunan:
  sudah_keluar: {tabel: {baris: [{bila: {pemenang.keluar.tanggal: {ada: ya, sebelum: tanggal}}, maka: 1}, {maka: 0}]}}
  negosiasi_terdahulu: {judul: negosiasi sebelum naskah ini, pakai: {yang_ada: [1]}}
  penetapan: {sertakan: harga-penetapan}
