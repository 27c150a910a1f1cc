# Isian naskah bast: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
premis:
  pemeriksaan-hasil: [sesuai]
  kontrak-pemeriksaan: [sesuai]
  kontrak-serah-terima: [sekaligus]
isian:
  tempat: {judul: tempat serah terima, tipe: teks}
  masa_pemeliharaan: {judul: masa pemeliharaan atau garansi, tipe: teks, wajib: false}
  hasil_pekerjaan:
    judul: hasil pekerjaan
    tipe: daftar
    kolom:
      uraian: {judul: uraian hasil pekerjaan, tipe: paragraf}
      volume: {judul: volume, tipe: ukuran}
      keterangan: {judul: keterangan, tipe: paragraf, wajib: false}
turunan:
  hasil_pekerjaan:
    setiap:
      dari: hasil_pekerjaan
      dengan: {diperiksa: sebelumnya.ba_pemeriksaan_hasil.hasil_periksa}
      turunan:
        uraian: {pakai: {yang_ada: [diperiksa.uraian]}}
        volume: {pakai: {yang_ada: [diperiksa.volume_diterima]}}
  tempat: {cadangan: true, pakai: {yang_ada: [sebelumnya.ba_pemeriksaan_hasil.tempat]}}
  keterlambatan: {sertakan: keterlambatan}
  hasil: {sertakan: diterima}
  jumlah_butir:
    judul: jumlah butir
    tabel: {baris: [{bila: {kurang_diterima: 1}, maka: "{harga_butir_diterima}"}, {maka: "{kontrak.jumlah_barang}"}]}
  jumlah_akhir: {judul: nilai pekerjaan yang diterima, pakai: {yang_ada: [nilai_hasil]}}
  selisih: {sertakan: selisih-kontrak}
