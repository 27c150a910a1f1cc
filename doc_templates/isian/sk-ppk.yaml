# Isian naskah sk-ppk: lihat ../isian.yaml untuk arti kuncinya.
# Naskah lain mengutipnya dari `pejabat.ppk.sk`, karena satu keputusan berlaku bagi semua paket PPK itu.

atas_permintaan: ya
kop: perangkat-daerah
isian:
  sertifikat: {judul: nomor sertifikat PPK, tipe: teks, wajib: false}
  beban_biaya: {judul: pembebanan biaya, tipe: teks}
turunan:
  diktum: {sertakan: diktum-tambahan}
  beban_biaya: {pakai: {yang_ada: [sumber_dana]}}
  sebutan_perpres: {sertakan: perpres}
