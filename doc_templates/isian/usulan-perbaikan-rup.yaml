# Isian naskah usulan-perbaikan-rup: lihat ../isian.yaml untuk arti kuncinya.

atas_permintaan: ya
kop: perangkat-daerah
premis: {ketersediaan-pelaku-usaha: [tidak-tersedia]}
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  usulan:
    judul: usulan perbaikan
    tipe: daftar
    dinilai: true
    kolom:
      bagian: {judul: bagian RUP atau dokumen perencanaan, tipe: teks}
      semula: {judul: semula, tipe: paragraf}
      menjadi: {judul: menjadi, tipe: paragraf}
      alasan: {judul: alasan, tipe: paragraf}
