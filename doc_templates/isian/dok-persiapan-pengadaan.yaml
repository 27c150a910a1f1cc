# Isian naskah dok-persiapan-pengadaan: lihat ../isian.yaml untuk arti kuncinya.
# Dibuat dua kali: baris 8 menetapkan spesifikasi teknis/KAK, HPS, dan rancangan kontrak; baris 9 menetapkan bundelnya.
# Dengan `satu_lembar: ya`, satu lembar menetapkan keduanya.

kop: perangkat-daerah
mungkin: [persetujuan-spek-rab, kewajiban-hps]
isian:
  satu_lembar: {judul: satu lembar untuk kedua penetapan, tipe: ya-tidak, wajib: false}
  isi_bundel:
    judul: isi bundel
    tipe: daftar
    kolom:
      dokumen: {judul: dokumen, tipe: teks}
      nomor: {judul: nomor dokumen, tipe: teks}
      tanggal: {judul: tanggal dokumen, tipe: tanggal}
      keterangan: {judul: keterangan, tipe: paragraf, wajib: false}
turunan:
  spesifikasi: {menurut: {nilai: jenis_paket, isi: {konsultansi: Kerangka Acuan Kerja}, lain: Spesifikasi teknis}}
  # Di luar tender dan pada satu lembar, spesifikasi dan rancangan kontrak tidak perlu nomor sendiri; tanpa HPS keduanya bertanggal lembar ini.
  tanpa_nomor: {tabel: {baris: [{bila: {pemilih: [pejabat-pengadaan, ppk, pokja]}, maka: "-"}, {bila: {satu_lembar: ya}, maka: "-"}]}}
  lembar: {baris: {isi: [{hari: "{tanggal}", oleh: "{pemilih}"}]}}
  lembar_metode: {saring: {dari: lembar, kolom: oleh, ada: true}}
  nomor_rancangan: # `bentuk` tidak ada pada templat kantor yang hanya senama
    tabel:
      baris:
        - bila: {sebelumnya.rancangan_kontrak.bentuk: {ada: ya}, sebelumnya.rancangan_kontrak.nomor: {ada: ya}}
          maka: "{sebelumnya.rancangan_kontrak.nomor}"
        - {maka: "{tanpa_nomor}"}
  tanggal_rancangan:
    tabel:
      baris:
        - bila: {sebelumnya.rancangan_kontrak.bentuk: {ada: ya}, sebelumnya.rancangan_kontrak.nomor: {ada: ya}}
          maka: "{sebelumnya.rancangan_kontrak.tanggal}"
        - {maka: "{sebelumnya.hps.tanggal}"}
  # Bila HPS dikembalikan dan ditetapkan lagi, lembar sebelumnya tidak lagi menjadi dasar.
  banyak_hps: {banyak: {dari: sebelumnya.hps}}
  hps_ke: {tabel: {baris: [{bila: {banyak_hps: {ada: ya, di_atas: 0}}, maka: "{banyak_hps}"}, {maka: 1}]}}
  menyambung: {tabel: {baris: [{bila: {naskah_ke_seputaran: {di_atas: 1}}, maka: 1}]}}
  isi_lalu: {setiap: {dari: sebelumnya.dok_persiapan_pengadaan.isi_bundel, bila_ada: menyambung, turunan: {disambung: {pakai: {yang_ada: [menyambung]}}}}}
  ditetapkan:
    baris:
      isi:
        - {dokumen: "{spesifikasi}", nomor: "{tanpa_nomor}", tanggal: "{sebelumnya.hps.tanggal}", bagian: "{naskah_ke_seputaran}.1"}
        - {dokumen: Harga Perkiraan Sendiri, nomor: "{sebelumnya.hps.nomor}", tanggal: "{sebelumnya.hps.tanggal}", bagian: "{naskah_ke_seputaran}.2",
           kewajiban: "{keputusan.kewajiban_hps}"}
        - {dokumen: Rancangan kontrak, nomor: "{nomor_rancangan}", tanggal: "{tanggal_rancangan}", bagian: "{naskah_ke_seputaran}.3"}
  berkewajiban: {setiap: {dari: ditetapkan, turunan: {kewajiban: {kalimat: {bunyi: wajib}}}}} # daftar milik kantor boleh tanpa kolom ini
  diperlukan: {saring: {dari: berkewajiban, kolom: kewajiban, selain: [tidak-wajib]}}
  isi_bundel:
    setiap:
      dari: isi_bundel
      dengan: {lalu: isi_lalu, baku: diperlukan}
      turunan:
        dokumen: {pakai: {yang_ada: [lalu.dokumen, baku.dokumen]}}
        nomor: {pakai: {yang_ada: [lalu.nomor, baku.nomor]}}
        tanggal: {pakai: {yang_ada: [lalu.tanggal, baku.tanggal, lembar_metode.hari]}}
        keterangan: {menurut: {nilai: baku.bagian, isi: {"2.1": Bagian I, "2.2": Bagian II, "2.3": Bagian III}}} # hanya dalam bundelnya
  sebutan_metode: {sertakan: metode-rencana}
  penetapan_ppk: {sertakan: keputusan-ppk}
