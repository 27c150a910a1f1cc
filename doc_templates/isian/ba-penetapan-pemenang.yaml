# Isian naskah ba-penetapan-pemenang: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [penetap-pemenang]
mungkin: [cepat-penawaran]
keputusan_setara: {penetap-pemenang: cepat-penetap}
kop_menurut: {penetap-pemenang: {pa-kpa: perangkat-daerah, pa: perangkat-daerah}}
parameter: [ambang_pa_umum, ambang_pa_konsultansi]
isian:
  tempat: {judul: tempat penetapan, tipe: teks}
turunan: # negosiasi jasa konsultansi dilakukan setelah masa sanggah (Pasal 50 ayat (3) Perpres 16/2018), menurut Perbup sebelumnya
  negosiasi_terdahulu: {judul: negosiasi sebelum naskah ini, banyak: {dari: sebelumnya.ba_klarifikasi_negosiasi}}
  tempat: {cadangan: true, pakai: {yang_ada: [sebelumnya.ba_reviu_dpp.tempat]}}
