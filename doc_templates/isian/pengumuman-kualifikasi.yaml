# Isian naskah pengumuman-kualifikasi: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [kuorum-lulus]
fakta: [jumlah_lulus]
isian:
  sanggah_mulai: {judul: awal masa sanggah kualifikasi, tipe: tanggal}
  sanggah_akhir: {judul: akhir masa sanggah kualifikasi, tipe: tanggal}
  sanggah_pukul: {judul: jam penutupan masa sanggah kualifikasi, tipe: teks, wajib: false}
  jadwal:
    judul: jadwal selanjutnya
    tipe: daftar
    kolom:
      tahapan: {judul: tahapan, tipe: teks}
      mulai: {judul: tanggal mulai, tipe: tanggal}
      selesai: {judul: tanggal selesai, tipe: tanggal}
      waktu: {judul: waktu, tipe: teks, wajib: false}
turunan:
  sebutan_pemilihan: {sertakan: tender-atau-seleksi}
