# Isian naskah kuitansi: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
mungkin: [bentuk-kontrak]
isian:
  jumlah_pembayaran: {judul: jumlah pembayaran termasuk pajak, tipe: rupiah}
  bukti_pembelian: {judul: nomor dan tanggal nota atau faktur penyedia, tipe: teks, wajib: false}
  rekening: {judul: bank dan nomor rekening penyedia, tipe: teks, wajib: false}
  wakil: {judul: nama penanda tangan dari penyedia, tipe: teks, wajib: false}
turunan:
  jumlah_pembayaran: {pakai: {yang_ada: [sebelumnya.nota_pesanan.nilai, kontrak.nilai]}}
  tanggal_penyerahan: {pakai: {yang_ada: [sebelumnya.bast_pembelian.tanggal, tanggal, hari_akun]}}
  ppn_menurut_kontrak: {pakai: {yang_ada: [0]}}
  pajak: {sertakan: pajak}
  diterima: {judul: jumlah yang diterima penyedia, hitung: {tambah: [jumlah_pembayaran], kurang: [ppn, pph]}}
  wakil: {pakai: {yang_ada: [sebelumnya.bast_pembelian.wakil]}}
  # Pejabat keuangan yang tidak disebut profil atau kasus menulis namanya dengan tangan.
  keuangan: {baris: {isi: [{pptk: "{pptk.nama}", bendahara: "{bendahara.nama}"}]}}
  pptk_disebut: {saring: {dari: keuangan, kolom: pptk, ada: true}}
  bendahara_disebut: {saring: {dari: keuangan, kolom: bendahara, ada: true}}
