# Isian naskah pengumuman-prakualifikasi: lihat ../isian.yaml untuk arti kuncinya.

mungkin: [domisili-penyedia]
premis: {domisili-penyedia: [kabupaten-kota, provinsi, nasional]}
isian:
  # Diisi ketika putaran baru dimulai. `dinilai`: tidak ikut disalin ke paket lain.
  putaran: {judul: putaran pemilihan, tipe: pilihan, dinilai: true, wajib: false, pilihan: [pertama, prakualifikasi ulang, tender/seleksi ulang]}
  uraian_singkat: {judul: uraian singkat pekerjaan, tipe: paragraf}
  syarat_kualifikasi:
    judul: syarat kualifikasi
    tipe: daftar
    kolom:
      uraian: {judul: syarat, tipe: paragraf}
  unduh_mulai: {judul: awal pengunduhan dokumen, tipe: tanggal}
  unduh_selesai: {judul: akhir pengunduhan dokumen, tipe: tanggal}
  unggah_mulai: {judul: awal pengunggahan dokumen, tipe: tanggal}
  unggah_selesai: {judul: akhir pengunggahan dokumen, tipe: tanggal}
  unggah_pukul: {judul: jam penutupan pengunggahan dokumen, tipe: teks, wajib: false}
  jadwal_lain:
    judul: jadwal tahapan lain
    tipe: daftar
    wajib: false
    kolom:
      tahapan: {judul: tahapan, tipe: teks}
      mulai: {judul: tanggal mulai, tipe: tanggal}
      selesai: {judul: tanggal selesai, tipe: tanggal}
      waktu: {judul: waktu, tipe: teks, wajib: false}
turunan:
  sebutan_pemilihan: {sertakan: tender-atau-seleksi}
