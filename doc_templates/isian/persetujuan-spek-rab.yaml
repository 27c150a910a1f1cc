# Isian naskah persetujuan-spek-rab: lihat ../isian.yaml untuk arti kuncinya.
# Satu surat setiap kali PA/KPA memutuskan: bila lebih dari sekali, isi dengan daftar.

atas_permintaan: ya
kop: perangkat-daerah
keputusan: [persetujuan-spek-rab]
premis: {persetujuan-spek-rab: [disetujui, ditolak]}
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  nilai_rab: {judul: nilai perkiraan biaya/RAB (termasuk PPN), tipe: rupiah}
  catatan: {judul: catatan pada persetujuan, tipe: paragraf, dinilai: true, wajib: false}
  alasan: {judul: alasan tidak menyetujui, tipe: paragraf, dinilai: true}
  # Templat membacanya tanpa mencetaknya, supaya tercatat ketika surat terbit. Pemeriksaan mencocokkannya dengan jawaban kasus.
  putusan: {judul: isi keputusan dalam surat ini, tipe: pilihan, pilihan: [persetujuan, penolakan]}
turunan:
  putusan: {menurut: {nilai: keputusan.persetujuan_spek_rab, isi: {disetujui: persetujuan, ditolak: penolakan}}}
  nilai_rab: {pakai: {yang_ada: [sebelumnya.laporan_reviu_spek_rab.nilai_rab]}}
