# Isian naskah surat-pesanan: lihat ../isian.yaml untuk arti kuncinya.
# Nilai, masa, dan rincian pesanan diisi dalam isian.kontrak, karena dibaca juga oleh naskah sesudahnya.

pelengkap:
  judul: Surat pesanan
  kapan: sebagai kontrak E-purchasing
  dasar: Pasal 28 ayat (6) Peraturan Presiden Nomor 16 Tahun 2018
  menggantikan: [kontrak]
  menetapkan: {kontrak.bentuk: surat pesanan}
kop: perangkat-daerah
mungkin: [pelaksana-pemilihan, kewajiban-jaminan-pelaksanaan, katalog-penetap]
tahap: kontrak
premis:
  kontrak-bentuk: [surat-pesanan]
  katalog-kesepakatan: [sepakat]
  katalog-penetap: [pembeli, pa]
  katalog-pembeli: [pejabat-pengadaan, ppk, pokja]
  pelaksana-pemilihan: [pejabat-pengadaan, ppk, pokja]
  kewajiban-jaminan-pelaksanaan: [wajib, tidak-wajib]
isian:
  nomor_katalog: {judul: nomor pesanan dalam katalog elektronik, tipe: teks}
  cara_pembelian: {judul: cara pembelian, tipe: pilihan, pilihan: [pembelian langsung, negosiasi, mini kompetisi]}
  pelaksana: {judul: pelaksana E-purchasing, tipe: pilihan, wajib: false, pilihan: [menurut-nilai, pokja]} # dibaca aturan sebagai `paket.pelaksana_katalog`
  penetapan_pa: {judul: nomor dan tanggal penetapan penyedia oleh PA, tipe: teks}
  penetapan_pa_tanggal: {judul: tanggal penetapan penyedia oleh PA, tipe: tanggal, wajib: false}
  produk:
    judul: asal produk
    tipe: daftar
    kolom:
      uraian: {judul: barang atau jasa, tipe: teks}
      asal: {judul: asal produk, tipe: pilihan, pilihan: [dalam negeri, impor]}
      tkdn: {judul: TKDN dalam persen, tipe: bilangan, wajib: false}
      alasan_impor: {judul: alasan memakai produk impor, tipe: paragraf}
  ongkos_kirim: {judul: biaya pengiriman dalam nilai pesanan (termasuk PPN), tipe: rupiah, wajib: false}
  jaminan_nomor: {judul: nomor jaminan pelaksanaan, tipe: teks}
  jaminan_penerbit: {judul: penerbit jaminan pelaksanaan, tipe: teks}
  jaminan_nilai: {judul: nilai jaminan pelaksanaan, tipe: rupiah}
turunan:
  produk: {setiap: {dari: produk, dengan: {butir: kontrak.barang}, turunan: {uraian: {pakai: {yang_ada: [butir.uraian]}}}}}
  syarat: {sertakan: perjanjian}
  # Jaminan berikutnya adalah tambahan atau perpanjangan.
  jaminan_nomor: {ambil: {dari: jaminan_diterima, kolom: nomor, ke: 1}}
  jaminan_penerbit: {ambil: {dari: jaminan_diterima, kolom: penerbit, ke: 1}}
  jaminan_nilai: {ambil: {dari: jaminan_diterima, kolom: nilai, ke: 1}}
  butir_dan_ongkos: {judul: jumlah butir dan biaya pengiriman, nilai: kontrak.jumlah_barang + ongkos_kirim}
  nilai_butir: # menjadi nilai pesanan: `diketahui` dalam definisi.yaml
    tabel: {baris: [{bila: {pemenang.harga: {ada: tidak}, butir_dan_ongkos: {di_atas: 0}}, maka: "{butir_dan_ongkos}"}]}
  pembeli:
    judul: pelaksana E-purchasing
    tabel:
      baris:
        - {bila: {pelaksana: pokja, keputusan.pelaksana_pemilihan: pokja}, maka: Kelompok Kerja Pemilihan}
        - {bila: {keputusan.pelaksana_pemilihan: pejabat-pengadaan}, maka: Pejabat Pengadaan}
        - {bila: {keputusan.pelaksana_pemilihan: ppk}, maka: Pejabat Pembuat Komitmen}
        - {bila: {pelaksana: {ada: ya, sama: [pokja]}}, maka: Kelompok Kerja Pemilihan}
