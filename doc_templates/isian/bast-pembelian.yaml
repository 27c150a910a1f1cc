# Isian naskah bast-pembelian: lihat ../isian.yaml untuk arti kuncinya.
# Serah terima atas nota pesanan: tanpa naskah kontrak dan tanpa berita acara pemeriksaan tersendiri.

kop: perangkat-daerah
isian:
  rincian:
    judul: yang diserahterimakan
    tipe: daftar
    kolom:
      uraian: {judul: uraian dan spesifikasi, tipe: paragraf}
      volume: {judul: volume dan satuan, tipe: ukuran}
      keterangan: {judul: keterangan, tipe: paragraf, wajib: false}
  wakil: {judul: nama penanda tangan dari penyedia, tipe: teks, wajib: false}
turunan:
  rincian:
    setiap:
      dari: rincian
      dengan: {pesanan: sebelumnya.nota_pesanan.rincian}
      turunan:
        uraian: {pakai: {yang_ada: [pesanan.uraian]}}
        volume: {pakai: {yang_ada: [pesanan.volume]}}
        harga_satuan: {judul: harga satuan dalam nota pesanan, pakai: {yang_ada: [pesanan.harga_satuan]}}
        hasil_kali: {hitung: {tambah: [harga_satuan], kali: [volume]}}
        jumlah: {judul: jumlah harga, pakai: {yang_ada: [hasil_kali, pesanan.jumlah]}} # volume boleh tanpa angka: `LS`
  nilai: {judul: nilai yang diserahterimakan, jumlah: {dari: rincian, kolom: jumlah}}
  # Siapa yang mengantar sering belum diketahui: ia menulis namanya dengan tangan.
  penyerah: {baris: {isi: [{nama: "{pemenang.wakil.nama}"}]}}
  penyerah_disebut: {saring: {dari: penyerah, kolom: nama, ada: true}}
  wakil: {ambil: {dari: penyerah_disebut, kolom: nama}}
