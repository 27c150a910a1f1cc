# Isian naskah ba-pemeriksaan-hasil: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [pemeriksaan-hasil]
keputusan_setara: {pemeriksaan-hasil: kontrak-pemeriksaan}
kop: perangkat-daerah
premis:
  pemeriksaan-hasil: [sesuai, tidak-sesuai]
  kontrak-pemeriksaan: [sesuai, tidak-sesuai]
isian:
  tempat: {judul: tempat pemeriksaan, tipe: teks}
  permohonan_nomor: {judul: nomor pengajuan serah terima, tipe: teks}
  permohonan_tanggal: {judul: tanggal pengajuan serah terima, tipe: tanggal}
  laporan_penyedia: {judul: nomor dan tanggal laporan penyedia, tipe: teks, wajib: false}
  laporan_penyedia_tanggal: {judul: tanggal laporan penyedia, tipe: tanggal, wajib: false}
  pemeriksaan_terdahulu: {judul: nomor dan tanggal berita acara pemeriksaan terdahulu, tipe: teks, wajib: false}
  hasil_periksa:
    judul: hasil pemeriksaan
    tipe: daftar
    kolom:
      uraian: {judul: uraian barang atau pekerjaan, tipe: paragraf}
      volume_kontrak: {judul: volume kontrak, tipe: ukuran}
      volume_diterima: {judul: volume diterima, tipe: ukuran, dinilai: true}
      mutu: {judul: mutu, tipe: paragraf, dinilai: true}
      sesuai: {judul: sesuai dengan kontrak, tipe: ya-tidak}
      cacat: {judul: cacat atau kekurangan, tipe: paragraf, dinilai: true, wajib: false}
      setara: {judul: yang diterima dalam satuan kontrak, tipe: bilangan, dinilai: true, wajib: false, dapat_diduga: true} # hanya ditanyakan bila satuannya lain
  batas_perbaikan: {judul: batas waktu perbaikan, tipe: tanggal, wajib: false}
turunan:
  pemeriksaan_terdahulu:
    kalimat: {bunyi: "{sebelumnya.ba_pemeriksaan_hasil.nomor} tanggal {sebelumnya.ba_pemeriksaan_hasil.tanggal}"}
  ada_adendum: {menurut: {nilai: kontrak.banyak_adendum, isi: {"0": 0}, lain: 1}}
  hasil_periksa:
    setiap:
      dari: hasil_periksa
      dengan: {lalu: sebelumnya.ba_pemeriksaan_hasil.hasil_periksa, butir: kontrak.barang}
      turunan:
        uraian: {pakai: {yang_ada: [lalu.uraian, butir.uraian]}}
        volume_butir: {kalimat: {bunyi: "{butir.kuantitas} {butir.satuan}"}}
        # Sesudah adendum, volume dalam pemeriksaan terdahulu mungkin sudah berubah: yang dipakai butir kontrak senama.
        senama: {saring: {dari: kontrak.barang, kolom: uraian, seperti: uraian}}
        banyak_senama: {banyak: {dari: senama}}
        tunggal: {menurut: {nilai: banyak_senama, isi: {"1": 1}, lain: 0}}
        butir_ke: {nilai: tunggal kali ada_adendum}
        kuantitas_kini: {ambil: {dari: senama, kolom: kuantitas, ke: butir_ke}}
        volume_kini: {kalimat: {bunyi: "{kuantitas_kini} {senama.satuan}"}}
        volume_kontrak: {pakai: {yang_ada: [volume_kini, lalu.volume_kontrak, volume_butir]}}
        satuan_tertulis: {satuan: {dari: volume_diterima}}
        satuan_dipesan: {satuan: {dari: volume_kontrak}}
        banyak_dipesan: {nilai: 1 kali volume_kontrak, desimal: 12}
        banyak_diterima: {nilai: 1 kali volume_diterima, desimal: 12}
        tak_terhitung:
          tabel:
            baris:
              - {bila: {volume_diterima: {ada: ya}, banyak_diterima: {ada: tidak}, setara: {ada: tidak}, banyak_dipesan: {ada: ya}}, maka: 1}
              - maka: 0
        tertulis_bersatuan: {kalimat: {bunyi: "{volume_diterima} {satuan_dipesan}"}}
        satuan_gabungan: {satuan: {dari: tertulis_bersatuan}}
        berketerangan: # "kurang 2 unit" bukan dua yang diterima
          tabel:
            baris:
              - {bila: {satuan_gabungan: {ada: ya}}, maka: 0}
              - {bila: {setara: {ada: tidak}, tertulis_bersatuan: {ada: ya}, banyak_diterima: {ada: ya, sampai: banyak_dipesan}, banyak_dipesan: {ada: ya}}, maka: 1}
              - maka: 0
        satuan_lain:
          tabel:
            baris:
              - {bila: {satuan_tertulis: {seperti: satuan_dipesan}}, maka: 0}
              - {bila: {volume_diterima: {ada: ya, sama: ["100%", "100 %"]}}, maka: 0}
              - {bila: {satuan_tertulis: {bukan: satuan_dipesan}}, maka: 1, menduga: {setara: sebanyak angka yang tertulis}}
              - maka: 0
  tempat: {cadangan: true, pakai: {yang_ada: [lokasi]}}
