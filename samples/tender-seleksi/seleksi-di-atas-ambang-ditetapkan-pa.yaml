# Jasa konsultansi satu rupiah di atas Rp10 miliar: PA menetapkan pemenang menurut Pasal 9 ayat (1) huruf n angka 2.
kasus: seleksi-di-atas-ambang-ditetapkan-pa
sop: tender-seleksi
regulasi: perpres-16-2018
tanggal: 2020-04-01
paket: {jenis: konsultansi, pagu: 10000000001}
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  sebab_gagal: tidak-ada
  ada_sanggah: tidak
  negosiasi_tercapai: ya
