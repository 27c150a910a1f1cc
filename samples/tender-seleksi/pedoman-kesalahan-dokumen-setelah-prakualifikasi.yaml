# Dokumen pemilihan keliru: peserta yang lulus prakualifikasi menawar lagi.
kasus: pedoman-kesalahan-dokumen-setelah-prakualifikasi
sop: tender-seleksi
regulasi: peraturan-lkpp-3-2026
tanggal: 2026-12-02
paket: {jenis: barang, pagu: 900000000, metode_pemilihan: Tender}
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  tanggal_pengumuman: 2026-10-31
  pemilik_manfaat_sama: tidak
  sebab_gagal: kesalahan-dokumen-pemilihan
  metode_kualifikasi: prakualifikasi
