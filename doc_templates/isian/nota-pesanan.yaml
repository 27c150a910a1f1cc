# Isian naskah nota-pesanan: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
mungkin: [bentuk-kontrak]
isian:
  rincian:
    judul: rincian pesanan
    tipe: daftar
    kolom:
      uraian: {judul: uraian dan spesifikasi, tipe: paragraf}
      volume: {judul: volume dan satuan, tipe: ukuran}
      harga_satuan: {judul: harga satuan termasuk pajak, tipe: rupiah}
      jumlah: {judul: jumlah harga (termasuk pajak), tipe: rupiah}
  nilai: {judul: nilai pesanan (termasuk pajak), tipe: rupiah}
  alamat_penyedia: {judul: alamat penyedia, tipe: teks, wajib: false}
  tempat: {judul: tempat penyerahan, tipe: teks, wajib: false}
  batas_penyerahan: {judul: batas penyerahan, tipe: tanggal, wajib: false}
turunan:
  rincian: # harga dalam HPS rahasia dan belum termasuk PPN, jadi tidak diambil
    setiap:
      dari: rincian
      dengan: {perkiraan: sebelumnya.hps.rincian}
      turunan:
        uraian: {pakai: {yang_ada: [perkiraan.uraian]}}
        volume: {pakai: {yang_ada: [perkiraan.volume]}}
        jumlah: {nilai: harga_satuan kali volume}
  jumlah_rincian: {judul: jumlah rincian, jumlah: {dari: rincian, kolom: jumlah}}
  nilai: {pakai: {yang_ada: [jumlah_rincian]}}
  # Alamat dan lokasi dicetak bila diketahui, tetapi tidak ditanyakan.
  letak: {baris: {isi: [{alamat: "{pemenang.alamat}", lokasi: "{lokasi}"}]}}
  beralamat: {saring: {dari: letak, kolom: alamat, ada: true}}
  berlokasi: {saring: {dari: letak, kolom: lokasi, ada: true}}
  alamat_penyedia: {ambil: {dari: beralamat, kolom: alamat}}
  tempat: {ambil: {dari: berlokasi, kolom: lokasi}}
  jumlah_butir: {judul: jumlah rincian, pakai: {yang_ada: [jumlah_rincian]}}
  jumlah_akhir: {judul: nilai pesanan, pakai: {yang_ada: [nilai]}}
  ppn_terpisah: {judul: PPN di luar harga satuan, pakai: {yang_ada: [0]}}
  sebab_selisih: {judul: sebab selisih, kalimat: {bunyi: selisih menurut kesepakatan}}
  selisih: {sertakan: selisih}
  teks_belanja: {setiap: {dari: rincian, turunan: {teks: {pakai: {yang_ada: [uraian]}}}}}
  petunjuk: {sertakan: petunjuk-belanja}
