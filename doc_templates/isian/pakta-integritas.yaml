# Isian naskah pakta-integritas: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini.

pelengkap: {judul: Pakta integritas, kapan: "sebelum pihaknya bertugas atau menyampaikan penawaran; satu isian untuk setiap pihak"}
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
isian:
  pihak: {judul: pihak yang menyatakan, tipe: pilihan, pilihan: [Pokja Pemilihan, Pejabat Pengadaan, Pejabat Pembuat Komitmen, Peserta]}
  pernyataan_lain:
    judul: pernyataan lain
    tipe: daftar
    wajib: false
    kolom:
      uraian: {judul: pernyataan, tipe: paragraf}
turunan:
  pihak_pertama:
    menurut:
      nilai: pemilih
      isi: {pejabat-pengadaan: Pejabat Pengadaan, ppk: Pejabat Pembuat Komitmen, penyelenggara-swakelola: Pejabat Pembuat Komitmen}
      lain: Pokja Pemilihan
  pihak_berikut: {menurut: {nilai: naskah_ke, sejak: {"2": Pejabat Pembuat Komitmen, "3": Peserta}}}
  pihak: {pakai: {yang_ada: [pihak_berikut, pihak_pertama]}}
