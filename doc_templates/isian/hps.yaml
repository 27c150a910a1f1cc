# Isian naskah hps: lihat ../isian.yaml untuk arti kuncinya.
# Nilai HPS sendiri adalah paket.hps; jumlahnya dihitung dari rincian, keuntungan_overhead, diskon, dan ppn.

kop: perangkat-daerah
mungkin: [persetujuan-spek-rab, pendampingan-hps]
premis:
  persetujuan-spek-rab: [disetujui]
  pendampingan-hps: [diperlukan, tidak-diperlukan]
isian:
  sumber_data:
    judul: sumber data
    tipe: daftar
    kolom:
      uraian: {judul: sumber data, tipe: paragraf}
  rincian:
    judul: rincian HPS
    tipe: daftar
    kolom:
      uraian: {judul: uraian, tipe: paragraf}
      volume: {judul: volume dan satuan, tipe: ukuran}
      harga_satuan: {judul: harga satuan (sebelum PPN), tipe: rupiah}
      jumlah: {judul: jumlah harga (sebelum PPN), tipe: rupiah}
      bagian: {judul: bagian pekerjaan, tipe: teks, wajib: false}
  keuntungan_overhead: {judul: keuntungan dan biaya tidak langsung (sebelum PPN), tipe: rupiah, wajib: false}
  diskon: {judul: diskon sebelum PPN, tipe: rupiah, wajib: false}
  ppn: {judul: Pajak Pertambahan Nilai, tipe: rupiah, utama: true}
  batas_akhir: {judul: batas akhir pemasukan, tipe: tanggal, wajib: false}
turunan:
  rincian: {setiap: {dari: rincian, turunan: {jumlah: {nilai: harga_satuan kali volume}}}}
  jumlah_rincian: {judul: jumlah rincian, jumlah: {dari: rincian, kolom: jumlah}}
  butir_berbagian: {judul: butir yang mempunyai bagian, saring: {dari: rincian, kolom: bagian, ada: true}}
  butir_daftar:
    judul: butir daftar harga
    setiap:
      dari: rincian
      bila_ada: butir_berbagian.bagian
      turunan:
        sebagian: {saring: {dari: butir_berbagian, kolom: bagian, seperti: bagian}}
        nama_bagian: {ambil: {dari: sebagian, kolom: bagian, ke: 1}}
  per_bagian: {sertakan: bagian-daftar}
  hari_tarif: {pakai: {yang_ada: [tanggal, hari_akun]}} # selama HPS belum bertanggal: hari kasus
  tarif: {sertakan: tarif-ppn}
  sebelum_ppn: {judul: jumlah sebelum PPN, nilai: terbesar (jumlah_rincian + keuntungan_overhead dikurangi diskon) dan 0}
  ppn_umum:
    judul: PPN menurut tarif umum
    nilai: sebelum_ppn kali aturan_ppn.persen dibagi 100
    bulat_seperti: [sebelum_ppn, rincian, hps]
  beserta_ppn_umum: {judul: jumlah beserta PPN menurut tarif umum, nilai: sebelum_ppn + ppn_umum}
  kena_ppn:
    tabel:
      baris:
        - {bila: {belanja.jenis_dipilih: {ada: tidak}}, maka: 1}
        - {bila: {belanja.aturan_ppn.bebas: 0}, maka: 1}
        # Nilai HPS yang diketik beserta PPN tetap dirinci demikian; pemeriksaan menanyakannya.
        - {bila: {hps: {ada: tidak}}, maka: 0}
        - {bila: {hps: {bukan: beserta_ppn_umum, toleransi: 1000}}, maka: 0}
        - maka: 1
  ppn: {nilai: ppn_umum kali kena_ppn}
  jumlah_seluruhnya: {judul: jumlah seluruhnya, nilai: sebelum_ppn + ppn}
  masa_dibatasi: # Perpres 46/2025 menghapus Pasal 26 ayat (8)
    tabel: {baris: [{bila: {tanggal: {ada: ya, sebelum: 2025-04-30}}, maka: 1}, {maka: 0}]}
  sebutan_perpres: {sertakan: perpres}
