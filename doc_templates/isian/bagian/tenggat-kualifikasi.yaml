# Batas pemasukan dokumen kualifikasi: menurut pengumumannya, dan setelah diperpanjang.

isian:
  akhir_perpanjangan: {judul: hari terakhir perpanjangan waktu, tipe: tanggal, wajib: false}
turunan:
  pengumuman_bertenggat: {saring: {dari: sebelumnya.pengumuman_prakualifikasi, kolom: unggah_selesai, ada: true}}
  akhir_pemasukan: {judul: batas akhir pemasukan, ambil: {dari: pengumuman_bertenggat, kolom: unggah_selesai}}
  pukul_pemasukan: {judul: jam penutupan pemasukan, ambil: {dari: pengumuman_bertenggat, kolom: unggah_pukul}}
