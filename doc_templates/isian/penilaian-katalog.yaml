# Isian naskah penilaian-katalog: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
fakta: [katalog_elektronik]
premis:
  katalog-ketersediaan: [tersedia, tidak-tersedia, dikecualikan]
  pembelian-katalog: [dikecualikan]
  spk-katalog: [dikecualikan]
  penunjukan-katalog: [dikecualikan]
  cepat-katalog: [dikecualikan]
isian:
  ditelusuri: {judul: tanggal penelusuran, tipe: tanggal}
  kata_kunci: {judul: kata kunci penelusuran, tipe: teks, wajib: false}
  produk:
    judul: produk yang ditemukan
    tipe: daftar
    kolom:
      nama: {judul: nama produk, tipe: teks}
      penyedia: {judul: penyedia dalam katalog, tipe: teks}
      harga: {judul: harga tayang (termasuk PPN), tipe: rupiah}
      keterangan: {judul: keterangan, tipe: paragraf, wajib: false}
  pengecualian:
    judul: dasar pengecualian
    tipe: pilihan
    dinilai: true
    pilihan:
      - volume tidak terpenuhi
      - spesifikasi teknis tidak terpenuhi
      - waktu tidak terpenuhi
      - lokasi tidak terpenuhi
      - layanan tidak terpenuhi
      - metode lain lebih efisien atau efektif
  alasan: {judul: alasan pengecualian, tipe: paragraf, dinilai: true}
turunan:
  ditelusuri: {pakai: {yang_ada: [tanggal]}}
  penyedia_ditemukan: {kelompok: {dari: produk, menurut: penyedia, jumlah: {harga: harga}}}
  banyak_penyedia: {banyak: {dari: penyedia_ditemukan}}
  penyedia_tunggal: # menjadi penyedia paket E-purchasing: `diketahui` dalam definisi.yaml
    tabel: {baris: [{bila: {banyak_penyedia: 1}, maka: "{produk.penyedia}"}]}
