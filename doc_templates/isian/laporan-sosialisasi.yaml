# Isian naskah laporan-sosialisasi: lihat ../isian.yaml untuk arti kuncinya.
# Hari, tempat, dan acaranya diusulkan dari undangan; ketik yang ternyata berbeda.

atas_permintaan: ya
isian:
  hari_acara: {judul: tanggal sosialisasi, tipe: tanggal}
  tempat: {judul: tempat sosialisasi, tipe: teks}
  jumlah_hadir: {judul: jumlah peserta yang hadir, tipe: jumlah, dinilai: true}
  agenda:
    judul: acara sosialisasi
    tipe: daftar
    kolom:
      uraian: {judul: acara, tipe: paragraf}
  hasil_sosialisasi:
    judul: hasil sosialisasi
    tipe: daftar
    dinilai: true
    kolom:
      uraian: {judul: hasil sosialisasi, tipe: paragraf}
  tindak_lanjut:
    judul: tindak lanjut
    tipe: daftar
    wajib: false
    kolom:
      uraian: {judul: tindak lanjut, tipe: paragraf}
turunan:
  hari_acara: {pakai: {yang_ada: [sebelumnya.undangan_sosialisasi.hari_acara]}}
  tempat: {pakai: {yang_ada: [sebelumnya.undangan_sosialisasi.tempat]}}
  agenda: {pakai: {yang_ada: [sebelumnya.undangan_sosialisasi.agenda]}}
