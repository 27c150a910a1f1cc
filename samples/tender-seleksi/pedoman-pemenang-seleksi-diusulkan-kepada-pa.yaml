# Jasa konsultansi satu rupiah di atas Rp10 miliar: Pokja mengusulkan pemenang, dan PA menetapkannya.
kasus: pedoman-pemenang-seleksi-diusulkan-kepada-pa
sop: tender-seleksi
regulasi: peraturan-lkpp-3-2026
tanggal: 2026-12-02
paket: {jenis: konsultansi, pagu: 10000000001}
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  tanggal_pengumuman: 2026-11-16
  pemilik_manfaat_sama: tidak
  sebab_gagal: tidak-ada
  jawaban_pa: menetapkan
  ada_sanggah: tidak
  negosiasi_tercapai: ya
