# Isian naskah laporan-analisa-penyedia: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [ketersediaan-pelaku-usaha]
fakta: [jumlah_pelaku_usaha_memenuhi]
premis:
  ketersediaan-pelaku-usaha: [{nilai: tersedia, kecuali: tanpa_yang_memenuhi}, {nilai: tidak-tersedia, kecuali: ada_yang_memenuhi}]
isian:
  metode: {judul: metode analisa, tipe: paragraf}
  sumber:
    judul: sumber data
    tipe: daftar
    kolom:
      nama: {judul: nama sumber, tipe: teks}
      data: {judul: data yang diperoleh, tipe: paragraf}
      tanggal: {judul: tanggal data diperoleh, tipe: tanggal}
  syarat_kualifikasi:
    judul: syarat kualifikasi
    tipe: daftar
    kolom:
      uraian: {judul: syarat, tipe: paragraf}
  temuan:
    judul: temuan
    tipe: daftar
    kolom:
      uraian: {judul: temuan, tipe: paragraf}
  pelaku_usaha:
    judul: pelaku usaha yang dievaluasi # daftar kosong bila tidak ditemukan
    tipe: daftar
    boleh_kosong: true
    kolom:
      nama: {judul: nama pelaku usaha, tipe: teks}
      alamat: {judul: alamat pelaku usaha, tipe: teks}
      sumber: {judul: sumber data, tipe: teks}
      memenuhi: {judul: hasil evaluasi, tipe: ya-tidak}
      keterangan: {judul: keterangan, tipe: paragraf, wajib: false}
  rekomendasi:
    judul: rekomendasi
    tipe: daftar
    kolom:
      uraian: {judul: rekomendasi, tipe: paragraf}
turunan:
  pelaku_usaha_memenuhi: {judul: pelaku usaha yang memenuhi, saring: {dari: pelaku_usaha, kolom: memenuhi, selain: [false]}}
  pelaku_usaha_tidak_memenuhi: {judul: pelaku usaha yang tidak memenuhi, saring: {dari: pelaku_usaha, kolom: memenuhi, sama: [false]}}
  banyak_memenuhi: {banyak: {dari: pelaku_usaha_memenuhi}}
  dinyatakan_memenuhi: {saring: {dari: pelaku_usaha, kolom: memenuhi, sama: [true]}}
  tanpa_yang_memenuhi:
    judul: laporan ini tidak memuat pelaku usaha yang memenuhi syarat
    tabel:
      baris:
        - {bila: {banyak_memenuhi: {ada: ya, sampai: 0}}, maka: true}
  ada_yang_memenuhi:
    judul: laporan ini memuat pelaku usaha yang memenuhi syarat
    tabel:
      baris:
        - {bila: {dinyatakan_memenuhi.memenuhi: {ada: ya}}, maka: true}
  sebutan_metode: {sertakan: metode-rencana}
