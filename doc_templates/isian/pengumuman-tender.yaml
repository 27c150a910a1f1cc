# Isian naskah pengumuman-tender: lihat ../isian.yaml untuk arti kuncinya.

mungkin: [metode-kualifikasi, kuorum-lulus, domisili-penyedia]
premis: {domisili-penyedia: [kabupaten-kota, provinsi, nasional]}
isian:
  # Diisi ketika putaran baru dimulai. `dinilai`: tidak ikut disalin ke paket lain.
  putaran: {judul: putaran pemilihan, tipe: pilihan, dinilai: true, wajib: false, pilihan: [pertama, tender/seleksi ulang]}
  uraian_singkat: {judul: uraian singkat pekerjaan, tipe: paragraf}
  syarat_peserta:
    judul: syarat peserta
    tipe: daftar
    kolom:
      uraian: {judul: syarat, tipe: paragraf}
  jadwal:
    judul: jadwal
    tipe: daftar
    kolom:
      tahapan: {judul: tahapan, tipe: teks}
      mulai: {judul: tanggal mulai, tipe: tanggal}
      selesai: {judul: tanggal selesai, tipe: tanggal}
      waktu: {judul: waktu, tipe: teks, wajib: false}
  pukul: {judul: jam penutupan penawaran, tipe: teks}
turunan:
  tanpa_waktu: {judul: tahap tanpa waktu, saring: {dari: jadwal, kolom: waktu, kosong: true}}
  peserta_lulus: {judul: peserta yang lulus, saring: {dari: peserta_pembuktian, kolom: pembuktian.sesuai, selain: [false]}}
  peserta_diundang: # yang hasil pembuktiannya belum diketahui ditanyakan, bukan diundang
    judul: peserta yang diundang
    setiap: {dari: peserta_lulus, turunan: {diundang: {tabel: {baris: [{bila: {pembuktian.sesuai: ya}, maka: "{nama}"}]}}}}
  uraian_singkat: {pakai: {yang_ada: [sebelumnya.pengumuman_prakualifikasi.uraian_singkat]}}
  sebutan_pemilihan: {sertakan: tender-atau-seleksi}
  dengan_prakualifikasi:
    judul: pemilihan memakai prakualifikasi
    tabel: {baris: [{bila: {keputusan.metode_kualifikasi: prakualifikasi}, maka: true}, {maka: false}]}
