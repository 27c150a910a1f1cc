# Isian naskah adendum-kontrak: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini, satu isian tiap adendum.
# Nilai, waktu, dan jaminan mengikuti kontrak, adendum sebelumnya, pemeriksaan bersama, dan keadaan kahar.
# Dalam turunan di sini `kontrak` adalah kontrak seperti ditandatangani; adendum berurutan menurut tanggalnya.

pelengkap:
  judul: Adendum kontrak
  kapan: "selama masa kontrak, pada pelaksanaan-kontrak/11"
  dasar: Pasal 54 sampai dengan Pasal 56 Peraturan Presiden Nomor 16 Tahun 2018
kop: perangkat-daerah
tahap: kontrak
isian:
  ke: {judul: adendum ke-, tipe: jumlah}
  sebab:
    judul: sebab perubahan
    tipe: pilihan
    pilihan: [kondisi lapangan, perubahan jadwal, administrasi, keadaan kahar, pemberian kesempatan]
  justifikasi: {judul: justifikasi teknis, tipe: paragraf}
  perubahan: # selain yang mempunyai isiannya sendiri
    judul: ketentuan lain yang berubah
    tipe: daftar
    wajib: false
    kolom:
      hal: {judul: hal yang berubah, tipe: teks}
      semula: {judul: semula, tipe: paragraf}
      menjadi: {judul: menjadi, tipe: paragraf}
      mengubah:
        judul: apa yang diubah baris ini
        tipe: pilihan
        pilihan: [nilai kontrak, waktu pelaksanaan, rekening penyedia, wakil penyedia, alamat penyedia, bukan salah satunya]
        wajib: false
        dapat_diduga: true
  volume: # bila tidak diisi dan sebabnya kondisi lapangan: yang berubah pada pemeriksaan bersama
    judul: volume yang berubah
    tipe: daftar
    wajib: false
    wajib_bila: {isian: sebab, sama: kondisi lapangan} # hanya supaya baris pemeriksaan diusulkan; tanpa baris itu pun boleh kosong
    kolom:
      uraian: {judul: uraian pekerjaan, tipe: paragraf}
      satuan: {judul: satuan, tipe: teks}
      semula: {judul: volume semula, tipe: bilangan}
      menjadi: {judul: volume menjadi, tipe: bilangan}
      harga_satuan: {judul: harga satuan (sebelum PPN hanya bila butir kontrak demikian), tipe: rupiah}
  nilai_baru: {judul: nilai kontrak setelah adendum (termasuk PPN), tipe: rupiah, utama: true}
  selesai_baru: {judul: tanggal selesai setelah adendum, tipe: tanggal, utama: true}
  tanpa_denda_sampai: {judul: hari terakhir tanpa denda keterlambatan, tipe: tanggal}
  jaminan_baru: {judul: jaminan pelaksanaan berlaku sampai, tipe: tanggal}
  jaminan_tersisa: {judul: nilai jaminan pelaksanaan yang masih dipegang, tipe: rupiah, wajib: false}
  rekening_baru:
    judul: rekening penyedia yang baru
    tipe: kelompok
    wajib: false
    kolom:
      bank: {judul: bank rekening baru, tipe: teks}
      nomor: {judul: nomor rekening baru, tipe: teks}
      atas_nama: {judul: nama pemilik rekening baru, tipe: teks, wajib: false}
  wakil_baru:
    judul: wakil penyedia yang baru
    tipe: kelompok
    wajib: false
    kolom:
      nama: {judul: nama wakil baru, tipe: teks}
      jabatan: {judul: jabatan wakil baru, tipe: teks}
  alamat_baru: {judul: alamat penyedia yang baru, tipe: teks, wajib: false}
turunan:
  # Adendum tidak membaca surat jaminan: surat pada hari yang sama akan mendahuluinya, padahal surat itu membaca kontrak menurut adendum.
  surat_penyangkal: {baris: {isi: [{nomor_jaminan: tidak dibaca}]}}
  pegangan: {sertakan: jaminan-dipegang}
  ganti_rekening:
    tabel:
      baris:
        - {bila: {rekening_baru.nomor: {ada: ya}}, maka: 1}
        - {bila: {rekening_baru.bank: {ada: ya}}, maka: 1}
        - {bila: {rekening_baru.atas_nama: {ada: ya}}, maka: 1}
        - maka: 0
  pemilik_rekening: {judul: nama pemilik rekening baru, pakai: {yang_ada: [rekening_baru.atas_nama, pemenang.nama]}}
  ganti_wakil: {tabel: {baris: [{bila: {wakil_baru.nama: {ada: ya}}, maka: 1}, {bila: {wakil_baru.jabatan: {ada: ya}}, maka: 1}, {maka: 0}]}}
  banyak_terdahulu: {banyak: {dari: sebelumnya.adendum_kontrak}}
  ke: {nilai: banyak_terdahulu + 1}
  perubahan:
    setiap:
      dari: perubahan
      turunan:
        dinyatakan:
          menurut:
            nilai: mengubah
            isi: {nilai kontrak: nilai, waktu pelaksanaan: waktu, rekening penyedia: rekening, wakil penyedia: wakil, alamat penyedia: alamat}
            lain: lain
        menyebut: # nilai, waktu, dan data penyedia mempunyai isiannya sendiri
          tabel:
            baris:
              - {bila: {mengubah: {ada: ya}}, maka: "{dinyatakan}"}
              - {bila: {hal: {ada: tidak}}, maka: lain}
              - bila: {hal: [nilai, harga, nilai kontrak, harga kontrak, nilai pekerjaan, nilai spk, biaya pekerjaan, total harga]}
                maka: nilai
                menduga: {mengubah: nilai kontrak}
              - bila:
                  hal: [waktu, jangka waktu, tanggal selesai, tanggal penyelesaian, waktu penyelesaian, waktu pelaksanaan, masa pelaksanaan,
                        jangka waktu pelaksanaan, masa kontrak]
                maka: waktu
                menduga: {mengubah: waktu pelaksanaan}
              - {maka: belum dinyatakan, menduga: {mengubah: bukan salah satunya}}
  karena_lapangan: {menurut: {nilai: sebab, isi: {kondisi lapangan: 1}, lain: 0}}
  # Yang dipakai pemeriksaan bersama terakhir, kecuali adendum terdahulu sudah memuatnya.
  lapangan_terdahulu: {saring: {dari: sebelumnya.adendum_kontrak, kolom: sebab, sama: [kondisi lapangan]}}
  jeda_pemeriksaan: {nilai: hari dari lapangan_terdahulu.tanggal sampai sebelumnya.ba_pemeriksaan_bersama.tanggal}
  belum_dimuat: {menurut: {nilai: jeda_pemeriksaan, isi: {"0": 0}, lain: 1}}
  banyak_pemeriksaan: {banyak: {dari: sebelumnya.ba_pemeriksaan_bersama}}
  pemeriksaan_ke: {nilai: banyak_pemeriksaan kali karena_lapangan kali belum_dimuat}
  pengukuran: {ambil: {dari: sebelumnya.ba_pemeriksaan_bersama, kolom: pengukuran, ke: pemeriksaan_ke}}
  terukur:
    setiap:
      dari: pengukuran
      turunan:
        semula: {pakai: {yang_ada: [kontrak]}}
        menjadi: {pakai: {yang_ada: [lapangan]}}
  volume_terukur: {saring: {dari: terukur, kolom: perubahan, sama: [bertambah, berkurang]}}
  barang_kontrak: {pakai: {yang_ada: [kontrak.barang]}}
  volume_terdahulu: {gabung: {dari: sebelumnya.adendum_kontrak, kolom: volume}}
  volume_disebut: {pakai: {yang_ada: [volume, volume_terukur]}}
  banyak_volume: {banyak: {dari: volume_disebut}}
  ada_volume: {tabel: {baris: [{bila: {banyak_volume: {ada: ya, di_atas: 0}}, maka: 1}]}}
  # Volume semula, satuan, dan harga diusulkan dari kontrak menurut adendum terdahulu, bila butirnya tidak mungkin tertukar.
  volume:
    setiap:
      dari: volume
      dengan: {ukur: volume_terukur}
      bila_ada: ada_volume
      turunan:
        uraian: {pakai: {yang_ada: [ukur.uraian]}}
        menjadi: {pakai: {yang_ada: [ukur.menjadi]}}
        dalam_kontrak: {saring: {dari: barang_kontrak, kolom: uraian, seperti: uraian}}
        dalam_adendum: {saring: {dari: volume_terdahulu, kolom: uraian, seperti: uraian}}
        banyak_senama: {banyak: {dari: dalam_kontrak}}
        semula:
          tabel:
            baris:
              - {bila: {ukur.uraian: {ada: ya}}, maka: "{ukur.semula}"}
              - {bila: {banyak_senama: {sampai: 1}, dalam_adendum.menjadi: {ada: ya}}, maka: "{dalam_adendum.menjadi}"}
              - {bila: {banyak_senama: 1, dalam_kontrak.kuantitas: {ada: ya}}, maka: "{dalam_kontrak.kuantitas}"}
        asal_adendum: {saring: {dari: dalam_adendum, kolom: menjadi, seperti: semula}}
        asal_kontrak: {saring: {dari: dalam_kontrak, kolom: kuantitas, seperti: semula}}
        banyak_asal: {banyak: {dari: asal_kontrak}}
        satuan:
          tabel:
            baris:
              - {bila: {ukur.uraian: {ada: ya}}, maka: "{ukur.satuan}"}
              - {bila: {asal_adendum.satuan: {ada: ya}}, maka: "{asal_adendum.satuan}"}
              - {bila: {banyak_asal: 1, asal_kontrak.satuan: {ada: ya}}, maka: "{asal_kontrak.satuan}"}
        harga_satuan:
          tabel:
            baris:
              - {bila: {ukur.uraian: {ada: ya}}, maka: "{ukur.harga_satuan}"}
              - {bila: {asal_adendum.harga_satuan: {ada: ya}}, maka: "{asal_adendum.harga_satuan}"}
              - {bila: {banyak_asal: 1, asal_kontrak.harga_satuan: {ada: ya}}, maka: "{asal_kontrak.harga_satuan}"}
  perubahan_volume:
    setiap:
      dari: volume
      turunan:
        beda: {nilai: menjadi dikurangi semula}
        # Butirnya dikenali dari uraian dan volume semula. Kontrak boleh memuat butir senama dengan harga lain.
        diubah_senama: {saring: {dari: volume_terdahulu, kolom: uraian, seperti: uraian}}
        diubah: {saring: {dari: diubah_senama, kolom: menjadi, seperti: semula}}
        senama: {saring: {dari: barang_kontrak, kolom: uraian, seperti: uraian}}
        butir: {saring: {dari: senama, kolom: kuantitas, seperti: semula}}
        seharga: {saring: {dari: butir, kolom: harga_satuan, seperti: harga_satuan}}
        harga_lama: {pakai: {yang_ada: [diubah.harga_satuan, seharga.harga_satuan, butir.harga_satuan, harga_satuan]}}
        padanan:
          tabel:
            baris:
              - {bila: {semula: 0}, maka: butir baru}
              - {bila: {diubah.uraian: {ada: ya}}, maka: ada}
              - {bila: {butir.uraian: {ada: ya}}, maka: ada}
              - {bila: {diubah_senama.uraian: {ada: ya}}, maka: volume lain}
              - {bila: {senama.kuantitas: {ada: ya}}, maka: volume lain}
              - {bila: {barang_kontrak.uraian: {ada: ya}}, maka: tidak ada}
              - maka: kontrak tanpa rincian
        harga_berubah: {tabel: {baris: [{bila: {harga_satuan: {bukan: harga_lama}}, maka: 1}, {maka: 0}]}}
        jumlah_semula: {nilai: harga_lama kali semula}
        jumlah_menjadi: {nilai: harga_satuan kali menjadi}
        beda_jumlah: {nilai: jumlah_menjadi dikurangi jumlah_semula}
        selisih_harga: {nilai: beda_jumlah} # tanpa `kurang`: salinan lama berkas ini akan mewarisinya
  selisih_nilai: {jumlah: {dari: perubahan_volume, kolom: selisih_harga}}
  nilai_semula: {pakai: {yang_ada: [sebelumnya.adendum_kontrak.nilai_baru, kontrak.nilai]}}
  permil_butir:
    nilai: kontrak.jumlah_barang kali 1000 dibagi kontrak.nilai_sebelum_ppn
    pembulatan: terdekat
    bila_pembagi_nol: 0
  ppn_atas_selisih:
    nilai: selisih_nilai kali kontrak.ppn dibagi kontrak.nilai_sebelum_ppn
    bulat_seperti: [selisih_nilai, kontrak.nilai_sebelum_ppn]
    bila_pembagi_nol: 0
  permil_dengan_ppn: {nilai: kontrak.jumlah_barang kali 1000 dibagi kontrak.nilai, pembulatan: terdekat, bila_pembagi_nol: 0}
  harga_semula: {jumlah: {dari: perubahan_volume, kolom: jumlah_semula}}
  # Dibagi 2000, supaya selisih di bawah Rp1.000 ke arah mana pun menjadi 0.
  sisa_sebelum_ppn: {nilai: (kontrak.nilai_sebelum_ppn dikurangi harga_semula) dibagi 2000, pembulatan: terdekat}
  sisa_dengan_ppn: {nilai: (kontrak.nilai dikurangi harga_semula) dibagi 2000, pembulatan: terdekat}
  dasar_harga: # menurut jumlah daftar harga, dalam satu persen; lalu menurut volume semula, bila mencakup seluruh kontrak
    judul: termasuk tidaknya PPN dalam harga satuan
    tabel:
      baris:
        - {bila: {permil_butir: {ada: ya, di_atas: 989, sampai: 1010}}, maka: sebelum PPN}
        - {bila: {permil_dengan_ppn: {ada: ya, di_atas: 989, sampai: 1010}}, maka: termasuk PPN}
        - {bila: {sisa_sebelum_ppn: {ada: ya, sama: [0]}}, maka: sebelum PPN}
        - {bila: {sisa_dengan_ppn: {ada: ya, sama: [0]}}, maka: termasuk PPN}
        - maka: tidak diketahui
  nilai_ditambah_ppn: {judul: nilai baru bila PPN ditambahkan, nilai: nilai_semula + selisih_nilai + ppn_atas_selisih}
  # Di atas rumusnya sendiri, `nilai_baru` adalah yang diketik.
  beda_diketik: {nilai: (nilai_baru dikurangi nilai_ditambah_ppn) dibagi 2000, pembulatan: terdekat}
  ppn_selisih:
    judul: PPN atas perubahan volume
    tabel:
      baris:
        - {bila: {selisih_nilai: {ada: ya, selain: [0]}, dasar_harga: sebelum PPN}, maka: "{ppn_atas_selisih}"}
        - bila: {selisih_nilai: {ada: ya, selain: [0]}, dasar_harga: tidak diketahui, beda_diketik: {ada: ya, sama: [0]}}
          maka: "{ppn_atas_selisih}"
        - maka: 0
  selisih_dengan_ppn: {nilai: selisih_nilai + ppn_selisih}
  nilai_baru: {nilai: nilai_semula + selisih_dengan_ppn}
  beda_nilai: {nilai: nilai_baru dikurangi nilai_semula}
  persen_awal: {nilai: nilai_baru kali 100 dibagi kontrak.nilai, desimal: 2, bila_pembagi_nol: 0}
  selesai_semula: {pakai: {yang_ada: [sebelumnya.adendum_kontrak.selesai_baru, kontrak.selesai]}}
  karena_kahar: {menurut: {nilai: sebab, isi: {keadaan kahar: 1}, lain: 0}}
  # Berita acaranya disebut sejauh kasus memuatnya.
  tanggal_kahar:
    tabel:
      baris:
        - bila:
            sebelumnya.ba_keadaan_kahar.nomor: {ada: ya}
            sebelumnya.ba_keadaan_kahar.tanggal: {ada: ya}
            tanggal: {ada: ya, sejak: sebelumnya.ba_keadaan_kahar.tanggal}
          maka: "{sebelumnya.ba_keadaan_kahar.tanggal}"
  nomor_kahar:
    tabel: {baris: [{bila: {sebelumnya.ba_keadaan_kahar.nomor: {ada: ya}}, maka: "{sebelumnya.ba_keadaan_kahar.nomor}"}]}
  hari_terhenti: {nilai: sebelumnya.ba_keadaan_kahar.tambahan_hari kali karena_kahar}
  selesai_baru: {nilai: selesai_semula + hari_terhenti hari kalender}
  tambahan_hari: {nilai: hari dari selesai_semula sampai selesai_baru}
  pengurangan_hari: {nilai: hari dari selesai_baru sampai selesai_semula}
  # Pemberian kesempatan memberi waktu, tetapi tidak membebaskan dari denda.
  bebas_denda: {menurut: {nilai: sebab, isi: {pemberian kesempatan: 0}, lain: 1}}
  hari_tanpa_denda: {nilai: (tambahan_hari dikurangi pengurangan_hari) kali bebas_denda}
  tanpa_denda_semula: {pakai: {yang_ada: [sebelumnya.adendum_kontrak.tanpa_denda_sampai, kontrak.selesai]}}
  tanpa_denda_sampai: {nilai: tanpa_denda_semula + hari_tanpa_denda hari kalender}
  jaminan_pelaksanaan: {saring: {dari: jaminan_tercatat, kolom: jenis, sama: [pelaksanaan]}}
  masa_dinilai:
    setiap:
      dari: baris_pelaksanaan
      turunan: {terlalu_pendek: {tabel: {baris: [{bila: {selesai: {ada: ya, sebelum: selesai_baru}}, maka: 1}]}}}
  jaminan_pendek: {saring: {dari: masa_dinilai, kolom: terlalu_pendek, ada: true}}
  akhir_pendek: {ambil: {dari: jaminan_pendek, kolom: selesai, ke: 1}}
  akhir_terakhir: {ambil: {dari: baris_pelaksanaan, kolom: selesai}}
  jaminan_awal: # jaminan tambahan tidak memperpanjang jaminan yang ditambahnya
    tabel:
      baris:
        - {bila: {baris_pelaksanaan.sifat: {ada: ya, sama: [tambahan]}, akhir_pendek: {ada: ya}}, maka: "{akhir_pendek}"}
        - maka: "{akhir_terakhir}"
  berjaminan: {saring: {dari: sebelumnya.adendum_kontrak, kolom: jaminan_baru, ada: true}} # kontrak boleh tanpa jaminan
  jaminan_lebih_lama: {tabel: {baris: [{bila: {jaminan_awal: {ada: ya, sejak: berjaminan.jaminan_baru}}, maka: "{jaminan_awal}"}]}}
  # Yang baru diminta adendum terdahulu belum dipegang: ia hanya menjadi titik tolak bila jaminannya perlu diperpanjang lagi.
  jaminan_semula: {pakai: {yang_ada: [jaminan_awal]}}
  jaminan_disyaratkan: {pakai: {yang_ada: [jaminan_lebih_lama, berjaminan.jaminan_baru, jaminan_awal]}}
  jaminan_mencakup: {tabel: {baris: [{bila: {jaminan_semula: {ada: ya, sejak: selesai_baru}}, maka: "{jaminan_semula}"}]}}
  titik_tolak: {pakai: {yang_ada: [jaminan_mencakup, jaminan_disyaratkan]}}
  hari_jaminan: {tabel: {baris: [{bila: {jaminan_mencakup: {ada: ya}}, maka: 0}, {maka: "{tambahan_hari}"}]}}
  jaminan_baru: {nilai: titik_tolak + hari_jaminan hari kalender}
  jaminan_cukup: {tabel: {baris: [{bila: {jaminan_mencakup: {ada: ya, sejak: jaminan_baru}}, maka: 1}, {maka: 0}]}}
  # Bila perpanjangannya diketik sebagai jaminan tersendiri, setiap jaminan tetap menyebut masanya sendiri.
  banyak_jaminan: {banyak: {dari: jaminan_pelaksanaan}}
  masa_jaminan:
    setiap:
      dari: jaminan_pelaksanaan
      turunan:
        sampai: {pakai: {yang_ada: [jaminan_baru]}}
        tunggal: {menurut: {nilai: banyak_jaminan, isi: {"1": 1}}}
  jaminan_diperpanjang: {saring: {dari: masa_jaminan, kolom: tunggal, ada: true}}

  # ======== dasar hukum, dan ketentuan yang diubah; judulnya hanya diketahui pada syarat bawaan
  sebutan_perpres: {sertakan: perpres}
  letak:
    judul: ketentuan kontrak yang diubah
    tabel:
      baris:
        - bila: {kontrak.edisi_syarat: edisi 2026, kontrak.sebutan: Kontrak}
          maka:
            nilai: Pasal 2 (Jenis dan Harga Kontrak) Surat Perjanjian
            volume: Daftar Kuantitas dan Harga
            waktu: Pasal 5 (Masa Kontrak dan Pembayaran) Surat Perjanjian
            pembayaran: Pasal 5 (Masa Kontrak dan Pembayaran) Surat Perjanjian
            penyedia: Surat Perjanjian dan Syarat-Syarat Khusus Kontrak
        - bila: {kontrak.edisi_syarat: edisi 2026, kontrak.sebutan: Surat Perintah Kerja}
          maka:
            nilai: bagian Ketentuan Pembayaran pada Surat Perintah Kerja
            volume: Surat Perintah Kerja
            waktu: bagian Waktu Pelaksanaan pada Surat Perintah Kerja
            pembayaran: bagian Ketentuan Pembayaran pada Surat Perintah Kerja
            penyedia: Surat Perintah Kerja
        - bila: {kontrak.edisi_syarat: edisi 2026, kontrak.sebutan: Surat Pesanan}
          maka:
            nilai: bagian D (Pembayaran) Surat Pesanan
            volume: bagian A (Rincian Pesanan) Surat Pesanan
            waktu: bagian C (Ketentuan) Surat Pesanan
            pembayaran: bagian D (Pembayaran) Surat Pesanan
            penyedia: Surat Pesanan

  # ======== termin, retensi, dan jaminan menurut nilai yang baru, seperti dihitung pembayarannya
  termin_berpersen: # selama sebuah persen belum diisi, adendum tidak merinci termin
    setiap:
      dari: kontrak.termin
      turunan:
        terisi:
          tabel:
            baris:
              - {bila: {persen: {ada: ya}}, maka: 1}
              - {maka: 0, menduga: {persen: tidak dirinci dalam adendum}}
  termin_terisi: {jumlah: {dari: termin_berpersen, kolom: terisi}}
  bertermin:
    tabel:
      baris:
        - {bila: {termin_terisi: {ada: ya, di_atas: 0}, kontrak.persen_termin: {ada: ya, di_atas: 0}}, maka: 1}
  termin_baru:
    judul: tahapan pembayaran
    setiap:
      dari: kontrak.termin
      bila_ada: bertermin
      turunan:
        jumlah_semula: {judul: jumlah termin semula, nilai: nilai_semula kali persen dibagi 100, bulat_seperti: [nilai_semula]}
        jumlah_baru: {judul: jumlah termin setelah adendum, nilai: nilai_baru kali persen dibagi 100, bulat_seperti: [nilai_baru]}
  retensi_baru:
    judul: retensi setelah adendum
    nilai: nilai_baru kali kontrak.retensi_persen dibagi 100
    bulat_seperti: [nilai_baru]
  nilai_dipegang: {jumlah: {dari: pelaksanaan_dipegang, kolom: nilai}}
  nilai_jaminan_awal: {tabel: {baris: [{bila: {nilai_dipegang: {ada: ya, di_atas: 0}}, maka: "{nilai_dipegang}"}]}}
  jaminan_terdahulu: # dihitung di bawah; nol hanya bila di sana kosong
    setiap: {dari: sebelumnya.adendum_kontrak, turunan: {nilai_jaminan_baru: {pakai: {yang_ada: [0]}}}}
  nilai_jaminan_semula: # bila diketahui; tidak ditanyakan
    judul: nilai jaminan pelaksanaan semula
    tabel:
      baris:
        - {bila: {jaminan_tersisa: {ada: ya}}, maka: "{jaminan_tersisa}"}
        - {bila: {nilai_jaminan_awal: {ada: ya}}, maka: "{nilai_jaminan_awal}"}
        # Tanpa jaminan yang tercatat, yang diketahui hanya nilai yang disyaratkan.
        - {bila: {jaminan_terdahulu.nilai_jaminan_baru: {ada: ya, di_atas: 0}}, maka: "{jaminan_terdahulu.nilai_jaminan_baru}"}
        - {bila: {sebelumnya.sppbj.jaminan_nilai: {ada: ya, di_atas: 0}}, maka: "{sebelumnya.sppbj.jaminan_nilai}"}
  jaminan_sebanding: {nilai: nilai_baru kali menurut_aturan.jaminan_pelaksanaan_persen, bulat_seperti: [nilai_baru]}
  mungkin_berjaminan:
    tabel:
      baris:
        - {bila: {nilai_jaminan_semula: {ada: ya}}, maka: 1}
        - {bila: {jenis_paket: {ada: ya, selain: [konsultansi]}, kontrak.nilai: {ada: ya, di_atas: menurut_aturan.batas_jaminan_pelaksanaan}}, maka: 1}
        - maka: 0
  nasib_jaminan: # jaminan yang dihitung dari HPS biasanya sudah cukup
    judul: akibat adendum atas nilai jaminan pelaksanaan
    tabel:
      baris:
        - {bila: {beda_nilai: {ada: ya, di_atas: 0}, jaminan_sebanding: {ada: ya, di_atas: nilai_jaminan_semula}}, maka: ditambah}
        - bila: # tambahan yang diminta adendum terdahulu belum tercatat
            jaminan_tersisa: {ada: tidak}
            jaminan_terdahulu.nilai_jaminan_baru: {ada: ya, di_atas: nilai_jaminan_semula}
            jaminan_sebanding: {ada: ya, di_atas: nilai_jaminan_semula}
          maka: belum ditambah
        - {bila: {nilai_jaminan_semula: {ada: ya}}, maka: tetap}
        - {bila: {beda_nilai: {ada: ya, di_atas: 0}, mungkin_berjaminan: 1}, maka: disesuaikan}
        - maka: tidak disebut
  nilai_jaminan_baru:
    judul: nilai jaminan pelaksanaan setelah adendum
    tabel: {baris: [{bila: {nasib_jaminan: [ditambah, belum ditambah]}, maka: "{jaminan_sebanding}"}, {maka: "{nilai_jaminan_semula}"}]}
  isian_dipagari: {kalimat: {bunyi: nilai jaminan pelaksanaan yang masih dipegang}}
  jenis_dipagari: # dibaca pemeriksaan: jaminan yang jumlahnya disebut tanpa diketik
    tabel: {baris: [{bila: {jaminan_tersisa: {ada: tidak}, nilai_jaminan_semula: {ada: ya}}, maka: pelaksanaan}]}
