# Isian naskah ba-tender-gagal: lihat ../isian.yaml untuk arti kuncinya.

pelengkap:
  judul: Berita acara tender/seleksi gagal
  kapan: "setelah tender-seleksi/9 huruf b, atau bila tender/seleksi gagal karena sebab lain"
  dipicu:
    kuorum-penawaran-perpanjangan: [gagal]
    pernyataan-gagal: [pokja, pa-kpa]
    jawaban-pa: [ditolak]
    hasil-sanggah: [diterima]
    sanggah-banding: [diterima, dianggap-diterima]
    negosiasi-biaya: [tidak-tercapai]
    keputusan-pa: [tender-ulang]
    cepat-penawaran: [gagal]
    cepat-perpanjangan: [gagal]
    cepat-verifikasi: [gagal, gagal-oleh-pa-kpa]
kop_menurut:
  pernyataan-gagal: {pa-kpa: perangkat-daerah}
  jawaban-pa: {ditolak: perangkat-daerah}
  keputusan-pa: {tender-ulang: perangkat-daerah}
  cepat-verifikasi: {gagal-oleh-pa-kpa: perangkat-daerah}
kop_sesudah_pemenang_keluar: perangkat-daerah # PA/KPA yang menyatakannya
mungkin: [tindak-lanjut-gagal, penetap-pemenang, tender-ulang, penunjukan-langsung]
lanjutan: [penawaran-ulang, tindak-lanjut-dokumen-salah, tindak-lanjut-penolakan-pa] # di halaman, naskah ini menunggu jawabannya
fakta: [jumlah_penawaran, jumlah_penawaran_perpanjangan, sebab_gagal, sebab_gagal_tender_cepat]
premis: # tanpa pemicu, naskah ini mencatat kegagalan karena sebab yang tidak ditanyakan aturan
  kuorum-penawaran: [{nilai: kurang, kecuali: perpanjangan_terbuka, dinyatakan: ya}, {nilai: terpenuhi, kecuali: tanpa_sebab}]
  kuorum-penawaran-perpanjangan: [gagal, {nilai: terpenuhi, kecuali: tanpa_sebab}]
  pernyataan-gagal: [pokja, {nilai: pa-kpa, bercabang: ya}, {nilai: tidak-gagal, kecuali: masih_ada_penawar}]
  cepat-verifikasi: [gagal, {nilai: gagal-oleh-pa-kpa, bercabang: ya}, {nilai: lulus, kecuali: masih_ada_penawar}]
  jawaban-pa: [{nilai: ditolak, bercabang: ya}, ditetapkan, dianggap-setuju]
  sanggah: [ada, {nilai: tidak-ada, kecuali: tanpa_sebab}] # pemenang masih dapat mengundurkan diri
  hasil-sanggah: [diterima, {nilai: ditolak, kecuali: tanpa_sebab}]
  ketersediaan-anggaran: [tidak-tersedia, {nilai: tersedia, kecuali: masih_ada_penawar}]
  tindak-lanjut-gagal: [evaluasi-ulang, penawaran-ulang, tender-ulang, menurut-kualifikasi, dipilih-pokja, dibatalkan, tidak-ada]
  tindak-lanjut-dokumen-salah: [penawaran-ulang, tender-ulang]
  tindak-lanjut-penolakan-pa: [evaluasi-ulang, penawaran-ulang, tender-ulang]
  penawaran-ulang: [penawaran-ulang, tender-ulang]
  tender-ulang: [gagal-pertama, gagal-lagi]
  penunjukan-langsung: [disetujui, tidak-disetujui]
parameter: [kuorum_penawaran]
isian:
  tempat: {judul: tempat rapat, tipe: teks}
  sebab:
    judul: sebab kegagalan
    tipe: daftar
    kolom:
      uraian: {judul: sebab kegagalan, tipe: paragraf}
  sebab_lain:
    judul: sebab kegagalan selain jumlah penawaran
    tipe: daftar
    wajib: false
    kolom:
      uraian: {judul: sebab kegagalan, tipe: paragraf}
  tindak_lanjut:
    judul: tindak lanjut
    tipe: daftar
    kolom:
      uraian: {judul: tindak lanjut, tipe: paragraf}
turunan:
  ditolak_dan_hanya_pa_berwenang: # menurut Perbup, yang menolak dapat juga KPA
    judul: usulan pemenang ditolak, dan hanya PA yang berwenang menetapkannya
    tabel: {baris: [{bila: {keputusan.jawaban_pa: ditolak, keputusan.penetap_pemenang: pa}, maka: 1}, {maka: 0}]}
  banyak_sebab: {banyak: {dari: sebab}}
  banyak_langkah: {banyak: {dari: tindak_lanjut}}
  banyak_keluar: {banyak: {dari: pemenang_keluar}}
  kode_sebab:
    tabel:
      baris:
        - {bila: {keputusan.pernyataan_gagal: [pokja, pa-kpa]}, maka: "{fakta.sebab_gagal}"}
        - {bila: {keputusan.cepat_verifikasi: gagal, fakta.sebab_gagal_tender_cepat: tidak-ada-yang-lulus}, maka: tidak-lulus-verifikasi}
        - {bila: {keputusan.cepat_verifikasi: [gagal, gagal-oleh-pa-kpa]}, maka: "{fakta.sebab_gagal_tender_cepat}"}
        - {bila: {ditolak_dan_hanya_pa_berwenang: 1}, maka: pemenang-ditolak-pa}
        - {bila: {keputusan.jawaban_pa: ditolak}, maka: pemenang-ditolak-pa-kpa}
        - {bila: {keputusan.hasil_sanggah: diterima}, maka: sanggah-diterima}
        - {bila: {keputusan.sanggah_banding: diterima}, maka: banding-diterima}
        - {bila: {keputusan.sanggah_banding: dianggap-diterima}, maka: banding-tidak-dijawab}
        - {bila: {keputusan.negosiasi_biaya: tidak-tercapai}, maka: negosiasi-gagal}
        - {bila: {keputusan.keputusan_pa: tender-ulang}, maka: hasil-ditolak-pa}
        - {bila: {banyak_keluar: {ada: ya, di_atas: 0}, pemenang.nama: {ada: tidak}}, maka: tanpa-cadangan}
  gagal_sendiri: {judul: yang gagal adalah pemilihan ini sendiri, tabel: {baris: [{bila: {kode_sebab: {ada: ya}}, maka: true}, {maka: false}]}}
  bunyi_sebab: {sertakan: sebab_gagal}
  sebutan_pemilihan: {sertakan: tender-atau-seleksi}
  bunyi_diulang: {judul: tindak lanjut, kalimat: {bunyi: "Kegagalan ini ditindaklanjuti dengan {tender_atau_seleksi} ulang."}}
  langkah_diputus:
    judul: tindak lanjut yang diputuskan
    tabel:
      baris:
        - bila: {keputusan.penunjukan_langsung: disetujui}
          maka: Karena pemilihan ulang ini gagal, pengadaan dilanjutkan dengan Penunjukan Langsung yang telah disetujui Pengguna Anggaran/Kuasa Pengguna Anggaran.
        - bila: {keputusan.penunjukan_langsung: tidak-disetujui}
          maka: Pemilihan ulang ini gagal, dan Pengguna Anggaran/Kuasa Pengguna Anggaran tidak menyetujui Penunjukan Langsung.
        - bila: {keputusan.tender_ulang: gagal-lagi}
          maka: Pemilihan ulang ini gagal. Penunjukan Langsung hanya dapat dilakukan dengan persetujuan Pengguna Anggaran/Kuasa Pengguna Anggaran.
        - {bila: {keputusan.tender_ulang: gagal-pertama}, maka: "{bunyi_diulang}"}
        - {bila: {keputusan.keputusan_pa: tender-ulang}, maka: "{bunyi_diulang}"}
        - {bila: {keputusan.tindak_lanjut_gagal: evaluasi-ulang}, maka: Kegagalan ini ditindaklanjuti dengan evaluasi ulang.}
        - {bila: {keputusan.tindak_lanjut_penolakan_pa: evaluasi-ulang}, maka: Kegagalan ini ditindaklanjuti dengan evaluasi ulang.}
        - {bila: {keputusan.tindak_lanjut_gagal: penawaran-ulang}, maka: Peserta diminta menyampaikan penawaran ulang.}
        - {bila: {keputusan.tindak_lanjut_dokumen_salah: penawaran-ulang}, maka: Peserta diminta menyampaikan penawaran ulang.}
        - {bila: {keputusan.tindak_lanjut_penolakan_pa: penawaran-ulang}, maka: Peserta diminta menyampaikan penawaran ulang.}
        - {bila: {keputusan.penawaran_ulang: penawaran-ulang}, maka: Peserta diminta menyampaikan penawaran ulang.}
        - {bila: {keputusan.tindak_lanjut_gagal: dibatalkan}, maka: Pemilihan penyedia untuk paket ini dibatalkan.}
        - {bila: {keputusan.tindak_lanjut_gagal: tidak-ada}, maka: Pemilihan penyedia untuk paket ini tidak diulang.}
  penawar_gugur: {saring: {dari: penawar, kolom: penawaran.gugur, ada: true}}
  banyak_penawar: {banyak: {dari: penawar}}
  banyak_gugur: {banyak: {dari: penawar_gugur}}
  masih_ada_penawar:
    judul: naskah ini menyatakan pemilihan gagal, dan belum semua penawar dicatat gugur
    tabel:
      baris:
        - {bila: {banyak_gugur: {ada: ya, di_atas: 0}, banyak_penawar: {ada: ya, sampai: banyak_gugur}}, maka: false}
        - {bila: {banyak_keluar: {ada: ya, di_atas: 0}, pemenang.nama: {ada: tidak}}, maka: false} # tidak ada cadangannya
        - {bila: {tanggal: {ada: ya, sebelum: pengumuman_tender.tanggal}}, maka: false} # tentang tender sebelumnya
        - {maka: true}
  tanpa_sebab:
    judul: naskah ini menyatakan pemilihan gagal tanpa menyebut sebabnya
    tabel: {baris: [{bila: {masih_ada_penawar: ya, banyak_sebab: {ada: tidak}}, maka: true}]}
  perpanjangan_terbuka:
    judul: hasil perpanjangan waktunya belum dijawab
    tabel: {baris: [{bila: {keputusan.kuorum_penawaran: kurang, keputusan.kuorum_penawaran_perpanjangan: {ada: tidak}}, maka: true}]}
  kurang_penawaran:
    judul: pemilihan gagal karena penawarannya tetap kurang setelah perpanjangan
    tabel:
      baris:
        - {bila: {keputusan.kuorum_penawaran_perpanjangan: gagal}, maka: true}
        - {bila: {keputusan.cepat_perpanjangan: gagal}, maka: true}
        - {maka: false}
  mengakhiri_pemilihan: # kegagalan yang diputuskan aturan mengikuti keputusannya, yang dapat berlanjut ke evaluasi atau penawaran ulang
    judul: pemilihan ini gagal karena sebab yang diketik
    tabel:
      baris:
        - {bila: {gagal_sendiri: ya}, maka: false}
        - {bila: {kurang_penawaran: ya}, maka: false}
        - {bila: {tanggal: {ada: ya, sebelum: pengumuman_tender.tanggal}}, maka: false} # tentang tender sebelumnya
        - {maka: true}
  kurang_dari_kuorum: # menurut Pasal 51 ayat (2) huruf b Perpres 16/2018 satu penawaran cukup, jadi dasarnya bukan Perpres itu
    tabel:
      baris:
        - {bila: {keputusan.kuorum_penawaran_perpanjangan: gagal, fakta.jumlah_penawaran_perpanjangan: {ada: ya, di_atas: 0}}, maka: 1}
        - maka: 0
  gagal_kuorum_meski_ada_penawaran: # salinan lama milik kantor masih memakai nama di atas
    judul: setelah perpanjangan ada penawaran, tetapi jumlahnya kurang dari kuorum
    tabel: {baris: [{bila: {kurang_dari_kuorum: 1}, maka: true}, {maka: false}]}
  dinyatakan_pa_kpa:
    judul: kegagalan dinyatakan oleh PA/KPA
    tabel:
      baris:
        - {bila: {keputusan.jawaban_pa: ditolak}, maka: true}
        - {bila: {keputusan.pernyataan_gagal: pa-kpa}, maka: true}
        - {bila: {keputusan.cepat_verifikasi: gagal-oleh-pa-kpa}, maka: true}
        - {bila: {keputusan.keputusan_pa: tender-ulang}, maka: true}
        - {bila: {banyak_keluar: {ada: ya, di_atas: 0}}, maka: true}
        - {maka: false}
  yang_menyatakan:
    judul: pejabat yang menyatakan gagal
    tabel: {baris: [{bila: {ditolak_dan_hanya_pa_berwenang: 1}, maka: Pengguna Anggaran}, {maka: "{penetap.sebutan}"}]}
  tentang_tender_sebelumnya:
    judul: naskah ini mendahului pengumuman tender dalam kasus
    tabel: {baris: [{bila: {tanggal: {ada: ya, sebelum: pengumuman_tender.tanggal}}, maka: true}, {maka: false}]}
  pemilihan_diulang: {saring: {dari: pengulangan.putaran, kolom: langkah, sama: [tender/seleksi ulang, pemilihan ulang]}}
  banyak_diulang: {banyak: {dari: pemilihan_diulang}}
  metode_ini:
    judul: sebutan metode
    tabel: {baris: [{bila: {keputusan.cepat_penawaran: {ada: ya}}, maka: tender cepat}, {maka: "{tender_atau_seleksi}"}]}
  metode_ulang: {judul: sebutan pemilihan ulang, kalimat: {bunyi: "{metode_ini} ulang"}}
  pemilihan_ini:
    judul: sebutan pemilihan yang gagal
    tabel:
      baris:
        - {bila: {tentang_tender_sebelumnya: ya}, maka: "{metode_ini}"}
        - {bila: {keputusan.tender_ulang: gagal-pertama}, maka: "{metode_ini}"}
        - {bila: {keputusan.tender_ulang: gagal-lagi}, maka: "{metode_ulang}"}
        - {bila: {banyak_diulang: {ada: ya, di_atas: 0}}, maka: "{metode_ulang}"}
        - {bila: {sebelumnya.pengumuman_tender.putaran: {ada: ya, sama: [tender/seleksi ulang]}}, maka: "{metode_ulang}"}
        - {maka: "{metode_ini}"}
  penawar_bernama: {judul: penawar yang namanya diisi, saring: {dari: penawar, kolom: nama, ada: true}}
  banyak_bernama: {banyak: {dari: penawar_bernama}}
  penawaran_masuk: {judul: jumlah penawaran terakhir, pakai: {yang_ada: [fakta.jumlah_penawaran_perpanjangan, fakta.jumlah_penawaran]}}
  semua_penawar_tercatat: # daftar yang lebih pendek atau lebih panjang akan membantah jumlah yang dicetak
    judul: nama semua penawar sudah diisi
    tabel:
      baris:
        - {bila: {penawaran_masuk: {ada: tidak}}, maka: false}
        - {bila: {banyak_bernama: {bukan: penawaran_masuk}}, maka: false}
        - {bila: {banyak_bernama: {ada: ya, di_atas: 0}}, maka: true}
        - {maka: false}
  # Keputusan PA/KPA disebut sejauh kasus memuatnya.
  tanggal_penolakan:
    tabel:
      baris:
        - bila:
            kode_sebab: {ada: ya, sama: [hasil-ditolak-pa]}
            sebelumnya.keputusan_pa.nomor: {ada: ya}
            sebelumnya.keputusan_pa.tanggal: {ada: ya}
          maka: "{sebelumnya.keputusan_pa.tanggal}"
  nomor_penolakan:
    tabel: {baris: [{bila: {sebelumnya.keputusan_pa.nomor: {ada: ya}}, maka: "{sebelumnya.keputusan_pa.nomor}"}]}
