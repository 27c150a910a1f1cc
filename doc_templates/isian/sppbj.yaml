# Isian naskah sppbj: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
diulang: true # untuk pemenang cadangan, sesudah pemenang yang telah ditunjuk keluar
mungkin: [kewajiban-jaminan-pelaksanaan, kontrak-perselisihan]
premis:
  kontrak-reviu: [disetujui, {nilai: ditolak, lalu: [kontrak-perselisihan]}]
  kewajiban-jaminan-pelaksanaan: [wajib, tidak-wajib]
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  jaminan_nilai: {judul: nilai jaminan pelaksanaan, tipe: rupiah, wajib: false}
  jaminan_hari: {judul: masa jaminan dalam hari kalender, tipe: jumlah}
  batas_tanda_tangan: {judul: batas penandatanganan kontrak, tipe: tanggal}
turunan:
  dicabut: {judul: surat penunjukan terdahulu, baris: {isi: [sebelumnya.sppbj]}}
  banyak_keluar: {judul: banyaknya pemenang yang keluar sebelum surat ini, banyak: {dari: pemenang_keluar}}
  ditunjuk: {judul: penyedia yang ditunjuk, pakai: {yang_ada: [pemenang.nama]}}
  jaminan_hari: {nilai: kontrak.masa_hari + 14} # sampai 14 hari sesudah pekerjaan selesai
  # Tender dini menunggu DPA, jadi waktunya baru berjalan pada awal tahun anggaran.
  hari_menunggu_anggaran: {nilai: hari dari tanggal sampai awal_tahun_anggaran}
  awal_masa_tanda_tangan: {nilai: tanggal + hari_menunggu_anggaran hari kalender}
  batas_tanda_tangan: {nilai: awal_masa_tanda_tangan + menurut_aturan.tanda_tangan_kontrak_hari hari kerja}
  aturan: {sertakan: jaminan}
  harga_ditawarkan: {pakai: {yang_ada: [pemenang.penawaran.harga_terkoreksi, pemenang.penawaran.harga]}}
  persen_hps: {nilai: harga_ditawarkan kali 100 dibagi hps, desimal: 12, bila_pembagi_nol: 0}
  persen_ambang: {nilai: persen_hps kali 100 dibagi (aturan_jaminan.ambang dibagi 1%), desimal: 12, bila_pembagi_nol: 0}
  dasar_ke: {menurut: {nilai: persen_ambang, sejak: {"0": 1, "100": 2}}}
  dasar_jaminan: {baris: {isi: [{nilai: "{hps}"}, {nilai: "{pemenang.harga}"}]}}
  besar_jaminan: {setiap: {dari: dasar_jaminan, turunan: {jaminan: {nilai: nilai kali aturan_jaminan.persen, bulat_seperti: [nilai]}}}}
  diwajibkan: # SOP tender tidak memutuskannya, jadi di sana menurut jenis dan harganya (Pasal 33 ayat (1) Perpres 16/2018)
    tabel:
      baris:
        - {bila: {keputusan.kewajiban_jaminan_pelaksanaan: wajib}, maka: 1}
        - {bila: {keputusan.kewajiban_jaminan_pelaksanaan: tidak-wajib}, maka: 0}
        - {bila: {pemeriksaan_beralasan: {ada: ya, kata: [jaminan-pelaksanaan-tidak-diminta]}}, maka: 0}
        - bila: {jenis_paket: {ada: ya, selain: [konsultansi]}, pemenang.harga: {ada: ya, di_atas: menurut_aturan.batas_jaminan_pelaksanaan}, bebas_jaminan: 0}
          maka: 1
        - maka: 0
  jaminan_ke: {nilai: dasar_ke kali diwajibkan}
  jaminan_nilai: {ambil: {dari: besar_jaminan, kolom: jaminan, ke: jaminan_ke}}
  tanpa_nilai: {sertakan: jaminan-persen}
  sebutan_nilai:
    judul: sebutan nilai penawaran yang diterima
    tabel:
      baris:
        - {bila: {pemenang.penawaran.harga_negosiasi: {ada: ya, di_atas: 0}}, maka: nilai hasil negosiasi}
        - {bila: {pemenang.penawaran.harga_terkoreksi: {ada: ya, di_atas: 0}}, maka: nilai terkoreksi}
        - maka: nilai
  nama_metode: {sertakan: metode-langsung}
