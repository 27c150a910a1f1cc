# Isian naskah undangan-langsung: lihat ../isian.yaml untuk arti kuncinya.
# Undangan kedua ditujukan kepada penyedia kedua dalam kasus, dan seterusnya.

mungkin: [pelaksana-pemilihan, kewajiban-hps, penunjukan-kriteria, penunjukan-kualifikasi]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
premis:
  pelaksana-pemilihan: [pejabat-pengadaan, pokja]
  kewajiban-hps: [wajib, tidak-wajib]
  penunjukan-kualifikasi: [prakualifikasi, pascakualifikasi]
isian:
  uraian: {judul: uraian pekerjaan, tipe: paragraf}
  tempat: {judul: alamat penyampaian penawaran, tipe: teks}
  batas_kualifikasi: {judul: batas penyampaian data kualifikasi, tipe: tanggal}
  pukul_kualifikasi: {judul: jam penutupan data kualifikasi, tipe: teks}
  tanggal_penjelasan: {judul: tanggal pemberian penjelasan, tipe: tanggal}
  batas_penawaran: {judul: batas penyampaian penawaran, tipe: tanggal}
  pukul: {judul: jam penutupan penawaran, tipe: teks}
  tanggal_negosiasi: {judul: tanggal evaluasi dan negosiasi, tipe: tanggal}
  lampiran_lain:
    judul: lampiran lain
    tipe: daftar
    wajib: false
    kolom:
      dokumen: {judul: dokumen, tipe: teks}
turunan:
  cara: {judul: metode, menurut: {nilai: metode, isi: {penunjukan-langsung: Penunjukan Langsung}, lain: Pengadaan Langsung}}
  uraian: {pakai: {yang_ada: [sebelumnya.undangan_langsung.uraian]}}
  tempat: {pakai: {yang_ada: [sebelumnya.undangan_langsung.tempat]}}
  tanggal_negosiasi: {pakai: {yang_ada: [batas_penawaran]}}
  pukul_kualifikasi: {pakai: {yang_ada: [pukul]}}
