# Isian naskah checklist-penyedia: lihat ../isian.yaml untuk arti kuncinya.
# Pemohon adalah penyedia yang pertama dalam kasus. Satu isian per verifikasi (baris 10):
# yang sudah sesuai pada verifikasi sebelumnya tidak diisi lagi, kecuali berubah.

keputusan: [verifikasi-berkas]
premis: {verifikasi-berkas: [{nilai: sesuai, kecuali: ada_kekurangan}, tidak-sesuai]}
isian:
  ktp:
    judul: fotokopi KTP
    tipe: kelompok
    kolom:
      ada: {judul: ada, tipe: ya-tidak}
      sesuai_asli: {judul: sesuai aslinya, tipe: ya-tidak}
      catatan: {judul: catatan, tipe: paragraf, dinilai: true, wajib: false}
  npwp:
    judul: fotokopi NPWP
    tipe: kelompok
    kolom:
      ada: {judul: ada, tipe: ya-tidak}
      sesuai_asli: {judul: sesuai aslinya, tipe: ya-tidak}
      catatan: {judul: catatan, tipe: paragraf, dinilai: true, wajib: false}
  tdp_nib:
    judul: fotokopi TDP/NIB
    tipe: kelompok
    kolom:
      ada: {judul: ada, tipe: ya-tidak}
      sesuai_asli: {judul: sesuai aslinya, tipe: ya-tidak}
      catatan: {judul: catatan, tipe: paragraf, dinilai: true, wajib: false}
  izin_usaha:
    judul: fotokopi izin usaha
    tipe: kelompok
    kolom:
      ada: {judul: ada, tipe: ya-tidak}
      sesuai_asli: {judul: sesuai aslinya, tipe: ya-tidak}
      catatan: {judul: catatan, tipe: paragraf, dinilai: true, wajib: false}
  akta:
    judul: fotokopi akta
    tipe: kelompok
    kolom:
      ada: {judul: ada, tipe: ya-tidak}
      sesuai_asli: {judul: sesuai aslinya, tipe: ya-tidak}
      catatan: {judul: catatan, tipe: paragraf, dinilai: true, wajib: false}
turunan:
  tanggal: {pakai: {yang_ada: [sebelumnya.hasil_daftar_hitam.tanggal]}}
  ktp: {ambil: {dari: sebelumnya.checklist_penyedia, kolom: ktp, bila: ktp.sesuai_asli}}
  npwp: {ambil: {dari: sebelumnya.checklist_penyedia, kolom: npwp, bila: npwp.sesuai_asli}}
  tdp_nib: {ambil: {dari: sebelumnya.checklist_penyedia, kolom: tdp_nib, bila: tdp_nib.sesuai_asli}}
  izin_usaha: {ambil: {dari: sebelumnya.checklist_penyedia, kolom: izin_usaha, bila: izin_usaha.sesuai_asli}}
  akta: {ambil: {dari: sebelumnya.checklist_penyedia, kolom: akta, bila: akta.sesuai_asli}}
  # `semua_kelompok` juga memuat berkas yang ditambahkan kantor.
  berkas_tiada: {saring: {dari: semua_kelompok, kolom: ada, sama: [false]}}
  berkas_tak_sesuai: {saring: {dari: semua_kelompok, kolom: sesuai_asli, sama: [false]}}
  berkas_kurang: {baris: {isi: [berkas_tiada, berkas_tak_sesuai]}}
  banyak_kekurangan: {banyak: {dari: berkas_kurang}}
  ada_kekurangan:
    judul: ceklisnya mencatat berkas yang tidak ada atau tidak sesuai aslinya
    tabel: {baris: [{bila: {banyak_kekurangan: {di_atas: 0}}, maka: true}]}
  berkas_ada: {saring: {dari: semua_kelompok, kolom: ada, sama: [true]}}
  berkas_sesuai: {saring: {dari: berkas_ada, kolom: sesuai_asli, sama: [true]}}
  banyak_berkas: {banyak: {dari: semua_kelompok}}
  banyak_sesuai: {banyak: {dari: berkas_sesuai}}
  tanpa_kekurangan: {tabel: {baris: [{bila: {banyak_berkas: {sampai: banyak_sesuai}}, maka: true}]}}
