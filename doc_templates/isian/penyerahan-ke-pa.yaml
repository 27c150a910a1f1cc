# Isian naskah penyerahan-ke-pa: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini, meskipun kosong (`{}`).

pelengkap:
  judul: Berita acara penyerahan hasil pekerjaan kepada PA/KPA
  kapan: pada pelaksanaan-kontrak/14
  disebut: true
kop: perangkat-daerah
tahap: serah-terima
isian:
  tempat: {judul: tempat penyerahan, tipe: teks, wajib: false}
  hasil_pekerjaan: # bila tidak diisi: barang dalam kontrak, atau hasil pekerjaan dalam BAST
    judul: hasil pekerjaan yang diserahkan
    tipe: daftar
    wajib: false
    kolom:
      uraian: {judul: uraian hasil pekerjaan, tipe: paragraf}
      volume: {judul: volume, tipe: teks}
      nilai: {judul: nilai perolehan (sebelum PPN hanya bila butir kontrak demikian), tipe: rupiah}
  nilai_perolehan: {judul: nilai perolehan untuk pencatatan aset (termasuk PPN), tipe: rupiah}
turunan:
  hasil_bast: {judul: hasil pekerjaan dalam BAST, ambil: {dari: sebelumnya.bast, kolom: hasil_pekerjaan}}
  hasil: {sertakan: diterima}
  nilai_perolehan: {nilai: nilai_hasil}
  jumlah_diketik: {judul: jumlah hasil pekerjaan, jumlah: {dari: hasil_pekerjaan, kolom: nilai}}
  banyak_diketik: {judul: banyaknya hasil pekerjaan, banyak: {dari: hasil_pekerjaan}}
  jumlah_butir:
    judul: jumlah butir
    tabel:
      baris:
        - {bila: {banyak_diketik: 0, kurang_diterima: 1}, maka: "{harga_butir_diterima}"}
        - {bila: {banyak_diketik: 0}, maka: "{kontrak.jumlah_barang}"}
        - maka: "{jumlah_diketik}"
  jumlah_akhir: {judul: nilai perolehan, pakai: {yang_ada: [nilai_perolehan]}}
  selisih: {sertakan: selisih-kontrak}
  akhir_pemeliharaan:
    judul: akhir masa pemeliharaan menurut serah terima pertama
    tabel:
      baris:
        - {bila: {sebelumnya.bast_pertama.pemeliharaan_selesai: {ada: ya}}, maka: "{sebelumnya.bast_pertama.pemeliharaan_selesai}"}
