# Isian naskah jadwal-pemilihan: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [metode-kualifikasi]
fakta: [metode_kualifikasi]
isian:
  zona_waktu: {judul: zona waktu, tipe: pilihan, pilihan: [WIB, WITA, WIT]}
  tahapan:
    judul: tahapan pemilihan
    tipe: daftar
    kolom:
      tahap: {judul: tahap, tipe: teks}
      mulai: {judul: tanggal mulai, tipe: tanggal}
      jam_mulai: {judul: jam mulai, tipe: teks, wajib: false}
      selesai: {judul: tanggal selesai, tipe: tanggal}
      jam_selesai: {judul: jam selesai, tipe: teks, wajib: false}
      jenis_hari: {judul: jenis hari, tipe: pilihan, pilihan: [kerja, kalender], wajib: false}
      keterangan: {judul: keterangan, tipe: paragraf, wajib: false}
turunan:
  sebutan_pemilihan: {sertakan: tender-atau-seleksi}
