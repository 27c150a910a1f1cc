# Seleksi perorangan, tanpa prakualifikasi: kesalahan dokumen pemilihan diikuti seleksi ulang. Pemilik manfaat dievaluasi
# sejak pengumuman 1 November 2026.
kasus: pedoman-kesalahan-dokumen-pascakualifikasi
sop: tender-seleksi
regulasi: peraturan-lkpp-3-2026
tanggal: 2026-12-02
paket: {jenis: konsultansi, pagu: 900000000, metode_pemilihan: Seleksi}
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  tanggal_pengumuman: 2026-11-01
  pemilik_manfaat_sama: ya
  sebab_gagal: kesalahan-dokumen-pemilihan
  metode_kualifikasi: pascakualifikasi
  tender_ulang: tidak
