# Isian naskah surat-permohonan-asistensi: lihat ../isian.yaml untuk arti kuncinya.

atas_permintaan: ya
kop: perangkat-daerah
premis: {asistensi-perencanaan: [diperlukan]}
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  pokok_asistensi:
    judul: hal yang memerlukan asistensi
    tipe: daftar
    wajib: false
    kolom:
      uraian: {judul: hal yang memerlukan asistensi, tipe: paragraf}
