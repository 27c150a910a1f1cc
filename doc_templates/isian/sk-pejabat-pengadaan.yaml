# Isian naskah sk-pejabat-pengadaan: lihat ../isian.yaml untuk arti kuncinya.
# Dibuat bila `isian` kasus memuat id ini. Naskah lain mengutipnya dari `pejabat.pejabat_pengadaan.sk`.

pelengkap:
  judul: Keputusan penetapan Pejabat Pengadaan
  kapan: sebelum paket pertama Pejabat Pengadaan dalam suatu tahun anggaran
  dasar: Pasal 9 ayat (1) huruf h Peraturan Presiden Nomor 16 Tahun 2018
kop: perangkat-daerah
isian:
  sertifikat: {judul: nomor sertifikat Pejabat Pengadaan, tipe: teks}
  beban_biaya: {judul: pembebanan biaya, tipe: teks}
turunan:
  diktum: {sertakan: diktum-tambahan}
  beban_biaya: {pakai: {yang_ada: [sumber_dana]}}
  sebutan_perpres: {sertakan: perpres}
