# Hanya satu peserta menawar: masa sanggah ditiadakan, jadi sanggah tidak ditanyakan.
kasus: pedoman-penawar-tunggal
sop: tender-seleksi
regulasi: peraturan-lkpp-3-2026
tanggal: 2026-12-02
paket: {jenis: barang, pagu: 900000000}
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 1
  tanggal_pengumuman: 2026-11-16
  pemilik_manfaat_sama: tidak
  sebab_gagal: tidak-ada
  penawaran_lulus: hanya-satu
