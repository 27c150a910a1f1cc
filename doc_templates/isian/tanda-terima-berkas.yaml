# Isian naskah tanda-terima-berkas: lihat ../isian.yaml untuk arti kuncinya.
# Pemohon adalah penyedia yang pertama dalam kasus.

premis:
  verifikasi-berkas: [sesuai]
  pendaftaran-lpse-lain: [belum]
isian:
  berkas:
    judul: berkas yang diterima
    tipe: daftar
    kolom:
      uraian: {judul: berkas, tipe: teks}
      jumlah: {judul: jumlah, tipe: teks}
      keterangan: {judul: keterangan, tipe: paragraf, wajib: false}
