# Isian naskah kak-swakelola: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
keputusan: [swakelola-tipe]
mungkin: [swakelola-bahan]
premis: {swakelola-bahan: [e-purchasing, menurut-kesiapan]}
isian:
  latar_belakang: {judul: latar belakang, tipe: paragraf}
  sasaran: {judul: sasaran yang ditetapkan PA/KPA, tipe: paragraf}
  keluaran: {judul: keluaran pekerjaan, tipe: paragraf}
  mulai: {judul: tanggal mulai, tipe: tanggal}
  selesai: {judul: tanggal selesai, tipe: tanggal}
  kegiatan:
    judul: rencana kegiatan
    tipe: daftar
    kolom:
      uraian: {judul: kegiatan, tipe: paragraf}
      waktu: {judul: waktu kegiatan, tipe: teks}
  rab:
    judul: rencana anggaran biaya
    tipe: daftar
    kolom:
      uraian: {judul: uraian, tipe: paragraf}
      volume: {judul: volume dan satuan, tipe: ukuran}
      harga_satuan: {judul: harga satuan termasuk pajak, tipe: rupiah}
  jumlah_rab: {judul: jumlah RAB (termasuk pajak), tipe: rupiah}
  tenaga_ahli: # satu baris setiap orang
    judul: tenaga ahli
    tipe: daftar
    wajib: false
    kolom:
      uraian: {judul: keahlian satu orang tenaga ahli, tipe: teks}
turunan:
  rab: {setiap: {dari: rab, turunan: {jumlah: {judul: jumlah biaya, nilai: harga_satuan kali volume}}}}
  jumlah_rab: {jumlah: {dari: rab, kolom: jumlah}}
  banyak_ahli: {judul: jumlah tenaga ahli, banyak: {dari: tenaga_ahli}}
  dalam_peralihan: # batas masa peralihan tidak disebut bila pekerjaannya selesai lebih dahulu
    tabel: {baris: [{bila: {selesai: {ada: ya, sebelum: 2026-04-30}}, maka: 1}, {maka: 0}]}
