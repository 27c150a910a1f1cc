# Isian naskah ba-evaluasi: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [kuorum-penawaran]
mungkin: [kuorum-penawaran-perpanjangan]
fakta: [jumlah_penawaran, jumlah_penawaran_perpanjangan]
parameter: [kuorum_penawaran]
tanpa_keputusan_bila: [pelaksana-pemilihan]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
isian:
  tempat: {judul: tempat evaluasi, tipe: teks}
  tanggal_pembukaan: {judul: tanggal pembukaan penawaran, tipe: tanggal}
  kertas_kerja: {judul: sebutan kertas kerja evaluasi, tipe: teks}
turunan:
  tanggal_pembukaan: {ambil: {dari: sebelumnya.ba_pembukaan_penawaran, kolom: tanggal, ke: 1}}
  pembukaan_harga: {judul: pembukaan harga, saring: {dari: sebelumnya.ba_pembukaan_penawaran, kolom: harga_dibuka, sama: [true]}}
  tanggal_pembukaan_harga: {judul: tanggal pembukaan file harga, ambil: {dari: pembukaan_harga, kolom: tanggal}}
  tanggal_hasil_teknis: {judul: tanggal pengumuman hasil teknis, ambil: {dari: sebelumnya.pengumuman_hasil_teknis, kolom: tanggal}}
  penawar_gugur: {judul: penawaran yang gugur, saring: {dari: penawar, kolom: penawaran.gugur, ada: true}}
  penawar_belum_lulus: {judul: penawaran yang belum lulus, saring: {dari: penawar, kolom: hasil, selain: [Lulus]}}
  tempat: {cadangan: true, pakai: {yang_ada: [sebelumnya.ba_reviu_dpp.tempat]}}
