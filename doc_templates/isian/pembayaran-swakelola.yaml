# Isian naskah pembayaran-swakelola: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
keputusan: [swakelola-tipe]
mungkin: [swakelola-hasil]
isian:
  jumlah: {judul: dana tahap ini, tipe: rupiah} # sebelum serah terima
  biaya_diakui: {judul: biaya seluruhnya yang diakui, tipe: rupiah} # setelah serah terima
  pajak: {judul: pajak yang dipotong menurut bendahara, tipe: rupiah} # 0 bila tidak ada
turunan:
  anggaran: {judul: anggaran swakelola, pakai: {yang_ada: [sebelumnya.kontrak_swakelola.nilai, sebelumnya.kak_swakelola.jumlah_rab]}}
  akhir: {judul: diterimanya hasil pekerjaan, menurut: {nilai: keputusan.swakelola_hasil, isi: {sesuai: 1}, lain: 0}}
  dibayar_lalu: {judul: dana yang telah dibayarkan, jumlah: {dari: sebelumnya.pembayaran_swakelola, kolom: jumlah}}
  dibayar_seluruhnya: {judul: dana sampai tahap ini, hitung: {tambah: [dibayar_lalu, jumlah]}}
  diterima_tahap: {judul: dana tahap setelah pajak, hitung: {tambah: [jumlah], kurang: [pajak]}}
  biaya_diakui: {jumlah: {dari: sebelumnya.laporan_swakelola, kolom: belanja_periode}}
  kekurangan: {judul: kekurangan pembayaran, hitung: {tambah: [biaya_diakui], kurang: [dibayar_lalu]}}
  kelebihan: {judul: sisa dana, hitung: {tambah: [dibayar_lalu], kurang: [biaya_diakui]}}
  keadaan: {judul: hasil perhitungan akhir, menurut: {nilai: kelebihan, sejak: {"0": lunas, "0,01": lebih}, lain: kurang}}
  diterima_akhir: {judul: kekurangan setelah pajak, hitung: {tambah: [kekurangan], kurang: [pajak]}}
