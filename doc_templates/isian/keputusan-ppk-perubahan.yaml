# Isian naskah keputusan-ppk-perubahan: lihat ../isian.yaml untuk arti kuncinya.

atas_permintaan: ya
kop: perangkat-daerah
keputusan: [persetujuan-adendum]
fakta: [perubahan_dokumen]
premis: {persetujuan-adendum: [disetujui, ditolak]}
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  perubahan:
    judul: perubahan yang diusulkan
    tipe: daftar
    kolom:
      bagian: {judul: bagian dokumen, tipe: teks}
      semula: {judul: semula, tipe: paragraf}
      menjadi: {judul: menjadi, tipe: paragraf}
  catatan: {judul: catatan pada persetujuan, tipe: paragraf, dinilai: true, wajib: false}
  alasan: {judul: alasan penolakan, tipe: paragraf, dinilai: true}
  # Templat membacanya tanpa mencetaknya, supaya tercatat ketika surat terbit. Pemeriksaan mencocokkannya dengan jawaban kasus.
  putusan: {judul: isi keputusan dalam surat ini, tipe: pilihan, pilihan: [persetujuan, penolakan]}
turunan:
  putusan: {menurut: {nilai: keputusan.persetujuan_adendum, isi: {disetujui: persetujuan, ditolak: penolakan}}}
  perubahan: {pakai: {yang_ada: [sebelumnya.usulan_perubahan.perubahan]}}
