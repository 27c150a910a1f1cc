# Isian naskah hasil-daftar-hitam: lihat ../isian.yaml untuk arti kuncinya.
# Pemohon adalah penyedia yang pertama dalam kasus. Sanksi yang tidak diketik diambil dari entri daftar hitamnya.

keputusan: [daftar-hitam]
premis: {daftar-hitam: [tidak-masuk, masuk]}
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  jam: {judul: pukul pengecekan, tipe: teks}
  sumber: {judul: sumber daftar hitam, tipe: teks}
  tangkapan_layar: {judul: nama berkas atau nomor lampiran tangkapan layar, tipe: teks}
  sanksi:
    judul: sanksi yang berlaku
    tipe: daftar
    kolom:
      nomor_sk: {judul: nomor SK sanksi, tipe: teks}
      penetap: {judul: pejabat yang menetapkan sanksi, tipe: teks, wajib: false}
      mulai: {judul: awal masa sanksi, tipe: tanggal}
      selesai: {judul: akhir masa sanksi, tipe: tanggal}
turunan:
  sumber_impor: {judul: daftar yang diimpor, tabel: {baris: [{bila: {tanggal_daftar_hitam: {ada: ya}}, maka: salinan daftar hitam yang tersimpan di kantor}]}}
  sumber: {pakai: {yang_ada: [sebelumnya.hasil_daftar_hitam.sumber, sumber_impor]}}
  sanksi:
    setiap:
      dari: sanksi
      dengan: {entri: sanksi_pemohon}
      turunan:
        nomor_sk: {pakai: {yang_ada: [entri.nomor_sk]}}
        penetap: {pakai: {yang_ada: [entri.penetap]}}
        mulai: {pakai: {yang_ada: [entri.mulai]}}
        selesai: {pakai: {yang_ada: [entri.selesai]}}
