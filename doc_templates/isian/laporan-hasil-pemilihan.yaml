# Isian naskah laporan-hasil-pemilihan: lihat ../isian.yaml untuk arti kuncinya.

mungkin: [masa-sanggah, sanggah, hasil-sanggah, sanggah-banding]
premis:
  sanggah: [tidak-ada, ada]
  hasil-sanggah: [{nilai: ditolak, kecuali: sanggah_dibenarkan, dinyatakan: ya}]
  sanggah-banding: [tidak-ada, ditolak]
isian:
  kronologi: # bila tidak diketik: naskah pemilihan yang sudah dibuat
    judul: kronologi
    tipe: daftar
    kolom:
      tahapan: {judul: tahapan, tipe: teks}
      tanggal: {judul: tanggal, tipe: tanggal}
      keterangan: {judul: keterangan, tipe: paragraf, wajib: false}
  sanggah:
    judul: sanggah
    tipe: daftar
    boleh_kosong: true
    kolom:
      penyanggah: {judul: penyanggah, tipe: teks}
      pokok: {judul: pokok sanggah, tipe: paragraf}
      jawaban: {judul: jawaban sanggah, tipe: paragraf}
  lampiran_lain:
    judul: lampiran lain
    tipe: daftar
    wajib: false
    kolom:
      dokumen: {judul: dokumen, tipe: teks}
      nomor: {judul: nomor, tipe: teks}
      tanggal: {judul: tanggal, tipe: tanggal}
turunan:
  sanggah:
    setiap:
      dari: sanggah
      dengan: {dijawab: sebelumnya.jawaban_sanggah}
      turunan:
        penyanggah: {pakai: {yang_ada: [dijawab.penyanggah]}}
        semua_pokok: {gabung: {dari: dijawab.pokok_sanggah, kolom: uraian, pemisah: ";"}}
        semua_jawaban: {gabung: {dari: dijawab.pokok_sanggah, kolom: jawaban, pemisah: ";"}}
        # Selama jawabannya kosong, laporan menunggu isian itu dan tidak menanyakannya lagi.
        pokok_terakhir: {ambil: {dari: dijawab.pokok_sanggah, kolom: uraian}}
        jawaban_terakhir: {ambil: {dari: dijawab.pokok_sanggah, kolom: jawaban}}
        pokok: {pakai: {yang_ada: [semua_pokok, pokok_terakhir]}}
        jawaban: {pakai: {yang_ada: [semua_jawaban, jawaban_terakhir]}}
  nama_berkas: {sertakan: berkas}
  urutan_berkas: {sertakan: berkas-berurutan}
  naskah_pemilihan:
    judul: naskah pemilihan
    saring:
      dari: berkas_berurutan
      kolom: naskah
      sama:
        - pengumuman-prakualifikasi
        - pengumuman-kualifikasi
        - pengumuman-tender
        - bapp
        - adendum
        - ba-evaluasi
        - ba-pembuktian
        - ba-klarifikasi-negosiasi
        - bahp
        - ba-penetapan-pemenang
        - pengumuman-pemenang
  kronologi:
    setiap:
      dari: naskah_pemilihan
      turunan:
        tahapan: {judul: tahapan, pakai: {yang_ada: [nama]}}
        keterangan: {judul: nomor naskah, pakai: {yang_ada: [nomor]}}
  jawaban_menerima: {saring: {dari: sebelumnya.jawaban_sanggah, kolom: benar, sama: [true]}}
  sanggah_dibenarkan:
    judul: jawaban sanggahnya menyatakan sanggah itu benar dan diterima
    tabel: {baris: [{bila: {jawaban_menerima.benar: {ada: ya}}, maka: true}]}
  jawaban_terlampir: {saring: {dari: sebelumnya.jawaban_sanggah, kolom: tanggal, ada: true}}
  banding_terlampir: {saring: {dari: sebelumnya.jawaban_sanggah_banding, kolom: tanggal, ada: true}}
  berkas_lain: {setiap: {dari: lampiran_lain, turunan: {nama: {judul: dokumen, pakai: {yang_ada: [dokumen]}}}}}
  negosiasi_terdahulu: {judul: negosiasi sebelum naskah ini, pakai: {yang_ada: [1]}}
  penetapan: {sertakan: harga-penetapan}
  tanpa_masa_sanggah:
    tabel: {baris: [{bila: {keputusan.masa_sanggah: ditiadakan, sebelumnya.pengumuman_pemenang.sanggah_akhir: {ada: tidak}}, maka: 1}, {maka: 0}]}
  jabatan_penerima: {judul: jabatan penerima, pakai: {yang_ada: [pejabat_penandatangan_kontrak.jabatan]}}
