# Isian naskah sppbj: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  jaminan_nilai: {judul: nilai jaminan pelaksanaan, tipe: rupiah, wajib: false} # diminta hanya bila diketik
  jaminan_hari: {judul: masa jaminan dalam hari kalender, tipe: jumlah}
  batas_tanda_tangan: {judul: batas penandatanganan kontrak, tipe: tanggal}
turunan:
  jaminan_hari: {hitung: {tambah: [kontrak.masa_hari, 14]}} # sampai 14 hari sesudah pekerjaan selesai
  # 14 hari kerja (Lampiran I 6.3.2 Peraturan LKPP 3/2026). Hari libur hanya diperhitungkan jadwal, jadi usulan ini tidak mengikat.
  batas_tanda_tangan: {tanggal: {sesudah: tanggal, hari: 14, tanpa_akhir_pekan: true}}
