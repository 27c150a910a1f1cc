# Isian naskah keputusan-pa: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [keputusan-pa]
kop: perangkat-daerah
mungkin: [pa-merangkap-ppk]
lanjutan: [dasar-penawaran-ulang]
premis:
  keputusan-pa: [menerima, evaluasi-ulang, penawaran-ulang, tender-ulang]
  pa-merangkap-ppk: [ppk, {nilai: pa-kpa, bercabang: ya}]
  dasar-penawaran-ulang: [ada, {nilai: tidak-ada, bercabang: ya}]
isian:
  pertimbangan: # tiap butir melanjutkan kata "bahwa"
    judul: pertimbangan
    tipe: daftar
    kolom:
      uraian: {judul: pertimbangan PA/KPA, tipe: paragraf}
turunan:
  sudah_keluar: {tabel: {baris: [{bila: {pemenang.keluar.tanggal: {ada: ya, sebelum: tanggal}}, maka: 1}, {maka: 0}]}}
  diktum: {sertakan: diktum-tambahan}
  negosiasi_terdahulu: {judul: negosiasi sebelum naskah ini, pakai: {yang_ada: [1]}}
  penetapan: {sertakan: harga-penetapan}
