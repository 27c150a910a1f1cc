# Yang dinyatakan SPK, surat perjanjian, dan surat pesanan tentang pembayarannya.

turunan:
  nilai_retensi:
    judul: nilai retensi
    nilai: kontrak.nilai kali kontrak.retensi_persen dibagi 100
    bulat_seperti: [kontrak.nilai]
  jaminan_diterima: {judul: jaminan pelaksanaan, saring: {dari: kontrak.jaminan, kolom: jenis, sama: [pelaksanaan]}}
  jaminan_pertama: {judul: nilai jaminan pelaksanaan yang diterima, ambil: {dari: jaminan_diterima, kolom: nilai, ke: 1}}
  nilai_jaminan: # bila diketahui; tidak ditanyakan
    judul: nilai jaminan pelaksanaan
    tabel:
      baris:
        - {bila: {jaminan_pertama: {ada: ya}}, maka: "{jaminan_pertama}"}
        - {bila: {sebelumnya.sppbj.jaminan_nilai: {ada: ya}}, maka: "{sebelumnya.sppbj.jaminan_nilai}"}
  besar_jaminan: {sertakan: jaminan}
  jaminan_tanpa_nilai: {sertakan: jaminan-persen}
  butir: {sertakan: butir-kontrak}
  butir_berbagian: {judul: butir yang mempunyai bagian, saring: {dari: kontrak.barang, kolom: bagian, ada: true}}
  butir_daftar:
    judul: butir daftar harga
    setiap:
      dari: kontrak.barang
      bila_ada: butir_berbagian.bagian
      turunan:
        sebagian: {saring: {dari: butir_berbagian, kolom: bagian, seperti: bagian}}
        nama_bagian: {ambil: {dari: sebagian, kolom: bagian, ke: 1}}
  per_bagian: {sertakan: bagian-daftar}
  tahun_selesai: {tahun: {dari: kontrak.selesai}}
  tahun_kontrak: {sertakan: tahun-kontrak}
  tahun_anggaran_diisi: {judul: tahun anggaran sudah diisi, tabel: {baris: [{bila: {tahun_anggaran: {ada: ya}}, maka: 1}, {maka: 0}]}}
  rekening_diisi:
    judul: rekening penyedia sudah diisi
    tabel:
      baris:
        - {bila: {kontrak.rekening.bank: {ada: ya}, kontrak.rekening.nomor: {ada: ya}}, maka: 1}
        # Rekening yang baru diketik separuh tidak boleh hilang tanpa ditanyakan.
        - {bila: {kontrak.rekening.bank: {ada: ya}}, maka: 0, menduga: {kontrak.rekening.nomor: rekening tidak dicetak}}
        - {bila: {kontrak.rekening.nomor: {ada: ya}}, maka: 0, menduga: {kontrak.rekening.bank: rekening tidak dicetak}}
        - bila: {kontrak.rekening.atas_nama: {ada: ya}}
          maka: 0
          menduga: {kontrak.rekening.bank: rekening tidak dicetak, kontrak.rekening.nomor: rekening tidak dicetak}
        - maka: 0
