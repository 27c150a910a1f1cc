# Isian naskah checklist-berkas-auditor: lihat ../isian.yaml untuk arti kuncinya.
# Berkas yang tidak lengkap menambah surat kekurangan di depan ceklisnya. Satu isian per pemeriksaan (baris 4).

keputusan: [kelengkapan-berkas-auditor]
premis: {kelengkapan-berkas-auditor: [{nilai: lengkap, kecuali: ada_kekurangan}, tidak-lengkap]}
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  surat_permohonan:
    judul: surat permohonan
    tipe: kelompok
    kolom:
      ada: {judul: ada, tipe: ya-tidak}
      bentuk: {judul: asli atau salinan, tipe: pilihan, dinilai: true, pilihan: [asli, salinan sesuai asli, salinan belum sesuai asli]}
      catatan: {judul: catatan, tipe: paragraf, dinilai: true, wajib: false}
  formulir:
    judul: formulir permohonan
    tipe: kelompok
    kolom:
      ada: {judul: ada, tipe: ya-tidak}
      bentuk: {judul: asli atau salinan, tipe: pilihan, dinilai: true, pilihan: [asli, salinan sesuai asli, salinan belum sesuai asli]}
      catatan: {judul: catatan, tipe: paragraf, dinilai: true, wajib: false}
  surat_tugas:
    judul: surat tugas pemeriksaan
    tipe: kelompok
    kolom:
      ada: {judul: ada, tipe: ya-tidak}
      bentuk: {judul: asli atau salinan, tipe: pilihan, dinilai: true, pilihan: [asli, salinan sesuai asli, salinan belum sesuai asli]}
      catatan: {judul: catatan, tipe: paragraf, dinilai: true, wajib: false}
  kekurangan:
    judul: kekurangan berkas
    tipe: daftar
    kolom:
      uraian: {judul: kekurangan, tipe: paragraf}
turunan:
  banyak_lalu: {judul: banyaknya pemeriksaan sebelumnya, banyak: {dari: sebelumnya.checklist_berkas_auditor}}
  hari_diterima: {judul: tanggal surat diterima, baris: {isi: [{tanggal: "{sebelumnya.tanda_terima_surat.tanggal}"}]}}
  pemeriksaan_ke: {nilai: banyak_lalu + 1}
  tanggal: {ambil: {dari: hari_diterima, kolom: tanggal, ke: pemeriksaan_ke}} # hari pemeriksaan ulang ditanyakan
  # `semua_kelompok` juga memuat berkas yang ditambahkan kantor.
  berkas_tiada: {saring: {dari: semua_kelompok, kolom: ada, sama: [false]}}
  berkas_tak_sesuai: {saring: {dari: semua_kelompok, kolom: bentuk, sama: [salinan belum sesuai asli]}}
  berkas_kurang: {baris: {isi: [berkas_tiada, berkas_tak_sesuai]}}
  banyak_kekurangan: {banyak: {dari: berkas_kurang}}
  ada_kekurangan:
    judul: ceklisnya mencatat berkas yang tidak ada atau belum sesuai aslinya
    tabel: {baris: [{bila: {banyak_kekurangan: {di_atas: 0}}, maka: true}]}
  berkas_ada: {saring: {dari: semua_kelompok, kolom: ada, sama: [true]}}
  berkas_sesuai: {saring: {dari: berkas_ada, kolom: bentuk, sama: [asli, salinan sesuai asli]}}
  banyak_berkas: {banyak: {dari: semua_kelompok}}
  banyak_sesuai: {banyak: {dari: berkas_sesuai}}
  tanpa_kekurangan: {tabel: {baris: [{bila: {banyak_berkas: {sampai: banyak_sesuai}}, maka: true}]}}
