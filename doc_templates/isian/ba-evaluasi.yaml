# Isian naskah ba-evaluasi: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [kuorum-penawaran]
mungkin: [kuorum-penawaran-perpanjangan, pemilik-manfaat]
fakta: [jumlah_penawaran, jumlah_penawaran_perpanjangan, sebab_gagal, penawaran_lulus]
parameter: [kuorum_penawaran]
tanpa_keputusan_bila: [pelaksana-pemilihan]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
lanjutan: [pernyataan-gagal, harga-penawaran]
premis:
  kuorum-penawaran: [terpenuhi, kurang]
  kuorum-penawaran-perpanjangan: [terpenuhi]
  pemilik-manfaat: [belum-dievaluasi, tidak-ada, {nilai: digugurkan, kecuali: tanpa_gugur}]
  pernyataan-gagal:
    - {nilai: tidak-gagal, kecuali: semua_gugur}
    - {nilai: pokja, tiada_bila: tidak_dibuka, kecuali: sebab_dibantah, bercabang: ya}
    - {nilai: pa-kpa, bercabang: ya}
  harga-penawaran: [menurut-penawaran, {nilai: negosiasi, kecuali: lulus_lebih_dari_satu}, {nilai: e-reverse-auction, kecuali: bukan_dua_penawaran}]
isian:
  tempat: {judul: tempat evaluasi, tipe: teks}
  tanggal_pembukaan: {judul: tanggal pembukaan penawaran, tipe: tanggal}
  kertas_kerja: {judul: sebutan kertas kerja evaluasi, tipe: teks}
turunan:
  tanggal_pembukaan: {ambil: {dari: sebelumnya.ba_pembukaan_penawaran, kolom: tanggal, ke: 1}}
  pembukaan_harga: {judul: pembukaan harga, saring: {dari: sebelumnya.ba_pembukaan_penawaran, kolom: harga_dibuka, sama: [true]}}
  tanggal_pembukaan_harga: {judul: tanggal pembukaan file harga, ambil: {dari: pembukaan_harga, kolom: tanggal}}
  tanggal_hasil_teknis: {judul: tanggal pengumuman hasil teknis, ambil: {dari: sebelumnya.pengumuman_hasil_teknis, kolom: tanggal}}
  penawar_gugur: {judul: penawaran yang gugur, saring: {dari: penawar, kolom: penawaran.gugur, ada: true}}
  penawar_dilewati: {judul: penawaran yang tidak dievaluasi, saring: {dari: penawar, kolom: hasil, sama: [Tidak dievaluasi]}}
  penawar_belum_lulus: {judul: penawaran yang belum lulus, saring: {dari: penawar, kolom: hasil, selain: [Lulus, Tidak dievaluasi]}}
  tempat: {cadangan: true, pakai: {yang_ada: [sebelumnya.ba_reviu_dpp.tempat]}}
  kode_sebab: {tabel: {baris: [{bila: {fakta.sebab_gagal: {ada: ya, selain: [tidak-ada]}}, maka: "{fakta.sebab_gagal}"}]}}
  sebab: {sertakan: sebab_gagal}
  tak_terunduh: {tabel: {baris: [{bila: {kode_sebab: penawaran-tidak-dapat-diunduh}, maka: true}, {maka: false}]}}
  banyak_penawar: {banyak: {dari: penawar}}
  banyak_gugur: {banyak: {dari: penawar_gugur}}
  banyak_tersisa: {nilai: banyak_penawar dikurangi banyak_gugur}
  semua_gugur:
    judul: semua penawaran dalam naskah ini gugur
    tabel: {baris: [{bila: {pemilih: {ada: tidak}, banyak_tersisa: {ada: ya, sampai: 0}}, maka: true}, {maka: false}]}
  dinyatakan_lulus: {judul: penawaran yang dinyatakan lulus, saring: {dari: penawar, kolom: hasil, sama: [Lulus]}}
  banyak_lulus: {banyak: {dari: dinyatakan_lulus}}
  lulus_lebih_dari_satu:
    judul: naskah ini meluluskan lebih dari satu penawaran, sedangkan jawabannya hanya satu
    tabel: {baris: [{bila: {fakta.penawaran_lulus: {ada: ya, sama: [hanya-satu]}, banyak_lulus: {ada: ya, di_atas: 1}}, maka: true}]}
  penawaran_masuk: {judul: jumlah penawaran terakhir, pakai: {yang_ada: [fakta.jumlah_penawaran_perpanjangan, fakta.jumlah_penawaran]}}
  bukan_dua_penawaran:
    judul: penawaran yang masuk menurut naskah ini bukan dua
    tabel:
      baris:
        - {bila: {semua_gugur: ya}, maka: false} # naskahnya tidak menyebut e-reverse auction
        - {bila: {penawaran_masuk: {ada: ya, di_atas: 2}}, maka: true}
        - {bila: {penawaran_masuk: {ada: ya, sampai: 1}}, maka: true}
        - {bila: {banyak_penawar: {ada: ya, di_atas: 2}}, maka: true}
  tanpa_gugur:
    judul: tidak ada penawaran yang gugur dalam naskah ini
    tabel: {baris: [{bila: {banyak_gugur: {ada: ya, sampai: 0}}, maka: true}]}
  sebab_dibantah:
    judul: naskah ini memuat penawaran yang tidak gugur
    tabel:
      baris:
        - {bila: {kode_sebab: tidak-ada-yang-lulus, banyak_tersisa: {ada: ya, di_atas: 0}}, maka: true}
        - {bila: {kode_sebab: penawaran-di-atas-hps, pemenang.harga: {ada: ya, sampai: hps}}, maka: true}
  tidak_dibuka:
    judul: penawarannya tidak pernah dapat dibuka
    tabel: {baris: [{bila: {kode_sebab: penawaran-tidak-dapat-diunduh}, maka: true}]}
  sebutan_pemilihan: {sertakan: tender-atau-seleksi}
  persaingan: {sertakan: bersaing}
  penawar_dinilai:
    judul: hasil setiap tahap evaluasi
    setiap:
      dari: penawar
      turunan:
        tunggal_lolos:
          judul: satu-satunya calon tidak gugur
          tabel: {baris: [{bila: {bersaing: tidak, penawaran.gugur: {ada: tidak}}, maka: true}, {maka: false}]}
        tercatat_atau_tunggal_lolos:
          judul: hasil setiap tahap tercatat, atau satu-satunya calon tidak gugur
          tabel: {baris: [{bila: {tahap_tercatat: {ada: ya, sama: [ya]}}, maka: true}, {maka: "{tunggal_lolos}"}]}
        lolos_kualifikasi:
          judul: lolos semua tahap
          tabel:
            baris:
              - {bila: {tunggal_lolos: ya}, maka: true}
              - {bila: {hasil: {ada: ya, sama: [Lulus]}}, maka: true}
              - {maka: false}
        lolos_harga:
          judul: lolos evaluasi harga
          tabel:
            baris:
              - {bila: {lolos_kualifikasi: ya}, maka: true}
              - {bila: {penawaran.tahap_gugur: {ada: ya, sama: [kualifikasi]}}, maka: true}
              - {maka: false}
        lolos_teknis:
          judul: lolos evaluasi teknis
          tabel:
            baris:
              - {bila: {lolos_harga: ya}, maka: true}
              - {bila: {penawaran.tahap_gugur: {ada: ya, sama: [harga]}}, maka: true}
              - {maka: false}
        lolos_administrasi:
          judul: lolos evaluasi administrasi
          tabel:
            baris:
              - {bila: {lolos_teknis: ya}, maka: true}
              - {bila: {penawaran.tahap_gugur: {ada: ya, sama: [teknis]}}, maka: true}
              - {maka: false}
        nilai_teknis_gugur:
          judul: nilai teknis penawaran yang gugur dalam evaluasi teknis
          tabel:
            baris:
              - bila: {penawaran.tahap_gugur: {ada: ya, sama: [teknis]}, penawaran.nilai_teknis: {ada: ya}}
                maka: "{penawaran.nilai_teknis}"
  rincian_gugur: {judul: penawaran yang gugur, saring: {dari: penawar_dinilai, kolom: penawaran.gugur, ada: true}}
  harga_peringkat_pertama:
    judul: harga peringkat pertama
    tabel:
      baris:
        - {bila: {pemenang.penawaran.harga_terkoreksi: {ada: ya}}, maka: "{pemenang.penawaran.harga_terkoreksi}"}
        - {maka: "{pemenang.penawaran.harga}"}
  ada_peringkat:
    judul: peringkat ditetapkan
    tabel:
      baris:
        - {bila: {semua_gugur: ya}, maka: false}
        - {bila: {keputusan.pernyataan_gagal: [pokja, pa-kpa]}, maka: false}
        - {maka: true}
  semula_nihil: {tabel: {baris: [{bila: {fakta.jumlah_penawaran: {ada: ya, sama: [0]}}, maka: 1}, {maka: 0}]}}
  semuanya: # tanpa persaingan hanya calon penyedia yang dimuat, bila sudah ada
    tabel: {baris: [{bila: {bersaing: {ada: ya, selain: [0]}}, maka: 1}, {bila: {pemenang.nama: {ada: tidak}}, maka: 1}, {maka: 0}]}
