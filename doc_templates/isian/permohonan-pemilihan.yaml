# Isian naskah permohonan-pemilihan: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  rka_dpa: {judul: nomor dan tanggal RKA/DPA, tipe: teks}
  rka_dpa_tanggal: {judul: tanggal RKA/DPA, tipe: tanggal, wajib: false}
  waktu_penggunaan: {judul: rencana waktu penggunaan barang/jasa, tipe: teks}
  lampiran_lain:
    judul: lampiran lain
    tipe: daftar
    wajib: false
    kolom:
      dokumen: {judul: dokumen, tipe: teks}
turunan:
  sebutan_metode: {sertakan: metode-rencana}
  penetapan_ppk: {sertakan: keputusan-ppk}
