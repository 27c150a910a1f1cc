# Isian naskah undangan-tender-cepat: lihat ../isian.yaml untuk arti kuncinya.

mungkin: [kewajiban-jaminan-penawaran]
premis:
  cepat-syarat: [terpenuhi]
  kewajiban-jaminan-penawaran: [wajib, tidak-wajib]
isian:
  uraian_singkat: {judul: uraian singkat pekerjaan, tipe: paragraf}
  syarat_peserta:
    judul: kriteria kualifikasi
    tipe: daftar
    kolom:
      uraian: {judul: kriteria, tipe: paragraf}
  penjelasan: {judul: hari pemberian penjelasan, tipe: tanggal, wajib: false}
  batas_akhir: {judul: batas akhir penawaran, tipe: tanggal}
  pukul: {judul: jam penutupan penawaran, tipe: teks}
