# Kontrak bulanan, untuk ba-pembayaran. Konstruksi tetap dibayar menurut kemajuan fisiknya.

isian:
  bulan_ke: {judul: kontrak bulanan dibayar sampai dengan bulan ke-, tipe: jumlah, wajib: false}

turunan:
  bulanan:
    tabel:
      baris:
        - {bila: {jenis_paket: {ada: ya, selain: [konstruksi]}, kontrak.banyak_termin: 0, kontrak.cara_bayar: {ada: ya, sama: [bulanan]}}, maka: 1}
  butir_bulanan:
    setiap:
      dari: kontrak.barang
      bila_ada: bulanan
      turunan:
        menyimpang:
          tabel:
            baris:
              - {bila: {kuantitas: {bukan: kontrak.barang.kuantitas}}, maka: 1}
              - {bila: {satuan: {ada: ya, sama: [bulan, bln]}}, maka: 0}
              - maka: 1
  butir_menyimpang: {jumlah: {dari: butir_bulanan, kolom: menyimpang}}
  bulan_dalam_butir: {nilai: butir_bulanan.kuantitas}
  bulan_dalam_masa: {nilai: kontrak.masa_hari kali 12 dibagi 365, pembulatan: terdekat}
  bulan_terbanyak: {nilai: bulan_dalam_masa + 1} # lebih dari itu berarti orang-bulan
  hari_bulan_penuh: {nilai: bulan_dalam_masa kali 365 dibagi 12, pembulatan: terdekat}
  masa_terbagi: # tanpa rincian per bulan, nilai kontrak dibagi rata atas masanya
    tabel:
      baris:
        - {bila: {kontrak.masa_hari: {bukan: hari_bulan_penuh, toleransi: 5}}, maka: 0}
        - {bila: {bulan_ke: {ada: ya}}, maka: 1}
        - {bila: {kontrak.nilai: {bukan: kontrak.nilai_awal}}, maka: 0}
        - {bila: {jenis_paket: jasa-lainnya, banyak_pemeriksaan: 0}, maka: 1}
        - maka: 0
  banyak_bulan:
    judul: banyaknya bulan dalam kontrak
    tabel:
      baris:
        - {bila: {bulanan: {ada: ya}, butir_menyimpang: {ada: ya, sampai: 0}, bulan_dalam_butir: {ada: ya, di_atas: 0, sampai: bulan_terbanyak}}, maka: "{bulan_dalam_butir}"}
        - {bila: {bulanan: {ada: ya}, masa_terbagi: 1, bulan_dalam_masa: {ada: ya, di_atas: 0}}, maka: "{bulan_dalam_masa}"}
        - maka: 0

  # ======== bulan yang tidak sama nilainya: yang diusulkan hanya butir rutin, dan pemeriksaan meminta nilai tagihannya
  berbulan: {tabel: {baris: [{bila: {banyak_bulan: {ada: ya, di_atas: 0}}, maka: 1}]}}
  banyak_butir_bulanan: {banyak: {dari: butir_bulanan}}
  butir_dipilah:
    setiap:
      dari: kontrak.barang
      bila_ada: berbulan
      turunan:
        tiap_bulan: {nilai: kuantitas dibagi banyak_bulan, pembulatan: terdekat, bila_pembagi_nol: 0}
        kuantitas_genap: {nilai: tiap_bulan kali banyak_bulan, desimal: 12}
        rutin:
          tabel:
            baris:
              - {bila: {kuantitas: {ada: tidak}}, maka: 1}
              - {bila: {satuan: {ada: ya, kata: [bulan, bln, OB, kali, triwulan, semester]}, kuantitas: {bukan: kuantitas_genap}}, maka: 0}
              - {bila: {satuan: {ada: ya, kata: [bulan, bln, OB, kali]}}, maka: 1}
              - {bila: {banyak_butir_bulanan: 1}, maka: 1} # satu harga untuk seluruh masa
              - maka: 0
        harga_rutin: {nilai: kuantitas kali harga_satuan kali rutin}
  banyak_rutin: {jumlah: {dari: butir_dipilah, kolom: rutin}}
  jumlah_rutin: {jumlah: {dari: butir_dipilah, kolom: harga_rutin}}
  bulan_utuh: {nilai: terbesar ((banyak_bulan + banyak_bulan dikurangi 1) dibagi 2) dan 0, pembulatan: terdekat} # dibulatkan ke bawah
  pecahan_bulan: {nilai: banyak_bulan dikurangi bulan_utuh}
  hari_ditagih: {nilai: hari dari kontrak.mulai sampai tanggal}
  butir_tak_rata:
    tabel:
      baris:
        - {bila: {berbulan: {ada: ya}, banyak_rutin: {bukan: banyak_butir_bulanan}}, maka: butir yang belum tentu ditagih setiap bulan}
        - {bila: {berbulan: {ada: ya}, pecahan_bulan: {di_atas: 0}}, maka: bulan yang tidak penuh}
        - bila: {berbulan: {ada: ya}, ke: 1, kontrak.masa_hari: {bukan: hari_bulan_penuh, toleransi: 5}, hari_ditagih: {ada: ya, sampai: 24}}
          maka: bulan yang tidak penuh

  # ======== sesudah tagihan yang tidak sebesar satu bulan, atau adendum nilai. Tagihan yang lebih kecil bukan utang: hanya koreksi yang disusulkan.
  bulan_lalu: {nilai: dibayar_sebelumnya kali banyak_bulan dibagi nilai_kontrak, pembulatan: terdekat, bila_pembagi_nol: 0}
  nilai_bulan_lalu:
    nilai: nilai_kontrak kali bulan_lalu dibagi banyak_bulan
    bulat_seperti: [nilai_kontrak, banyak_bulan]
    bila_pembagi_nol: 0
  harga_kini: {nilai: nilai_kontrak dibagi banyak_bulan, bulat_seperti: [nilai_kontrak, banyak_bulan], bila_pembagi_nol: 0}
  bulan_awal: {nilai: terbesar (kontrak.masa_awal kali 12 dibagi 365) dan 1, pembulatan: terdekat}
  harga_awal: {nilai: kontrak.nilai_awal dibagi bulan_awal, bulat_seperti: [kontrak.nilai_awal, bulan_awal], bila_pembagi_nol: 0}
  harga_terendah: {nilai: terkecil harga_awal dan harga_kini}
  harga_diubah:
    tabel:
      baris:
        - {bila: {berbulan: {ada: ya}, kontrak.nilai: {bukan: kontrak.nilai_awal}, harga_kini: {bukan: harga_awal, toleransi: 1000}}, maka: 1}
        - maka: 0
  harga_sebulan: # adendum tidak menyebut sejak bulan apa harganya berlaku, jadi harga baru dipakai sesudah pernah ditagih
    tabel:
      baris:
        - {bila: {harga_diubah: 1, sebelumnya.ba_pembayaran.bruto: {bukan: harga_kini, toleransi: 1000}}, maka: "{harga_terendah}"}
        - maka: "{harga_kini}"
  tagihan_terdahulu:
    setiap:
      dari: sebelumnya.ba_pembayaran
      bila_ada: berbulan
      turunan:
        bulan_dicakup: {nilai: terbesar (bruto dibagi harga_sebulan) dan 1, pembulatan: terdekat, bila_pembagi_nol: 0}
        harga_dicakup: {nilai: harga_sebulan kali bulan_dicakup}
        lain_sendiri:
          tabel:
            baris:
              - {bila: {koreksi.sebab: {ada: ya}}, maka: 0}
              - {bila: {bruto: {di_atas: 0, bukan: harga_dicakup, toleransi: 1000}}, maka: 1}
              - maka: 0
        dikurangi: {nilai: terbesar ((harga_sebulan dikurangi bruto) kali lain_sendiri) dan 0}
  banyak_lain_sendiri: {jumlah: {dari: tagihan_terdahulu, kolom: lain_sendiri}}
  jumlah_dikurangi: {jumlah: {dari: tagihan_terdahulu, kolom: dikurangi}}
  sisa_ditagih: {nilai: nilai_kontrak dikurangi dibayar_sebelumnya dikurangi jumlah_dikurangi}
  bulan_penutup: # hanya bila pengurangan itu menjelaskan seluruh selisihnya; kemajuan yang diketik dalam persen tetap terutang sisanya
    tabel:
      baris:
        - {bila: {berbulan: {ada: tidak}}, maka: 0}
        - {bila: {sisa_ditagih: {bukan: harga_sebulan, toleransi: 1000}}, maka: 0}
        - {bila: {jumlah_dikurangi: {ada: ya, di_atas: 0}}, maka: 1}
        - maka: 0
  tagihan_berselisih:
    tabel: {baris: [{bila: {berbulan: {ada: ya}, dibayar_sebelumnya: {bukan: nilai_bulan_lalu, toleransi: 1000}}, maka: 1}, {maka: 0}]}
  tagihan_tak_rata:
    tabel:
      baris:
        - {bila: {berbulan: {ada: ya}, bruto: {ada: tidak}, butir_tak_rata: {ada: tidak}, harga_diubah: 1}, maka: adendum yang mengubah nilainya}
        - bila: {berbulan: {ada: ya}, bruto: {ada: tidak}, butir_tak_rata: {ada: tidak}, tagihan_berselisih: 1, banyak_lain_sendiri: {ada: ya, di_atas: 0}}
          maka: tagihan terdahulu yang tidak sebesar satu bulan
  sebab_tak_rata: {judul: sebab nilai setiap bulan tidak sama, pakai: {yang_ada: [butir_tak_rata, tagihan_tak_rata]}}
  bulan_ditagih:
    tabel:
      baris:
        - {bila: {bulan_ke: {ada: ya, bukan: ke}}, maka: "{bulan_ke}"}
        - {bila: {ke: 1, pecahan_bulan: {di_atas: 0}, hari_ditagih: {ada: ya, sampai: 27}}, maka: "{pecahan_bulan}"}
        - maka: 1
  awal_tagihan: {tabel: {baris: [{bila: {bulan_ke: {ada: ya, bukan: ke}}, maka: 0}, {maka: "{dibayar_sebelumnya}"}]}}
  # Sebanding dengan nilai kontrak, karena harga butirnya mungkin belum termasuk PPN.
  nilai_rutin:
    nilai: nilai_kontrak kali jumlah_rutin dibagi kontrak.jumlah_barang
    bulat_seperti: [nilai_kontrak, kontrak.jumlah_barang]
    bila_pembagi_nol: 0
  tagihan_butir:
    nilai: nilai_rutin kali bulan_ditagih dibagi banyak_bulan
    bulat_seperti: [nilai_rutin, banyak_bulan]
    bila_pembagi_nol: 0
  tagihan_sebulan: {nilai: harga_sebulan kali bulan_ditagih}
  tagihan_sejak_awal: {nilai: tagihan_sebulan dikurangi jumlah_dikurangi}
  tagihan_rutin:
    tabel:
      baris:
        - {bila: {tagihan_tak_rata: {ada: tidak}}, maka: "{tagihan_butir}"}
        - {bila: {bulan_ke: {ada: ya, bukan: ke}}, maka: "{tagihan_sejak_awal}"}
        - maka: "{tagihan_sebulan}"
  prestasi_rutin: {nilai: terbesar (terkecil (awal_tagihan + tagihan_rutin) dan nilai_kontrak) dan dibayar_sebelumnya}
  persen_rutin: {nilai: prestasi_rutin kali 100 dibagi nilai_kontrak, desimal: 2, bila_pembagi_nol: 0}
  kemajuan_tak_rata:
    tabel:
      baris:
        - {bila: {sebab_tak_rata: {ada: ya}, bruto: {ada: ya}}, maka: "{persen_menurut_bruto}"}
        - {bila: {sebab_tak_rata: {ada: ya}, nilai_rutin: {ada: ya, di_atas: 0}}, maka: "{persen_rutin}"}
        - {bila: {tagihan_tak_rata: {ada: ya}}, maka: "{persen_rutin}"}
  # Di sini jumlah yang sudah dibayar tidak menunjukkan bulannya.
  bulan_terendah: {tabel: {baris: [{bila: {sebab_tak_rata: {ada: ya}, bulan_ke: {ada: ya}}, maka: "{bulan_ke}"}]}}
  bulan_tertinggi: {tabel: {baris: [{bila: {butir_tak_rata: {ada: ya}}, maka: "{ke}"}]}}
  bulan_diduga:
    judul: nilai prestasi hanya diduga dari bulannya
    tabel:
      baris:
        - {bila: {sebab_tak_rata: {ada: tidak}}, maka: 0}
        - {bila: {diputus: sebelum selesai}, maka: 0}
        - {bila: {bulan_ke: {ada: ya}}, maka: 1}
        - {bila: {banyak_bast: 0, banyak_pemeriksaan: 0}, maka: 1}
        - maka: 0

  # ======== kemajuan yang diusulkan
  persen_bulan_diketik: {nilai: terkecil (bulan_ke kali 100 dibagi banyak_bulan) dan 100, desimal: 2, bila_pembagi_nol: 0}
  kemajuan_bulan_diketik:
    tabel:
      baris:
        - {bila: {bulan_ke: {ada: ya}, berbulan: {ada: ya}, banyak_bulan: {sampai: bulan_ke}, bruto: {ada: tidak}}, maka: 100}
        - {bila: {bulan_ke: {ada: ya}, kemajuan_tak_rata: {ada: ya}}, maka: "{kemajuan_tak_rata}"}
        - {bila: {bulan_ke: {ada: ya}, banyak_bulan: {di_atas: 0}}, maka: "{persen_bulan_diketik}"}
  persen_bulan_berikut: {nilai: terkecil ((bulan_lalu + 1) kali 100 dibagi banyak_bulan) dan 100, desimal: 2, bila_pembagi_nol: 0}
  kemajuan_bulan_diusulkan:
    tabel:
      baris:
        - {bila: {kemajuan_tak_rata: {ada: ya}}, maka: "{kemajuan_tak_rata}"}
        - {bila: {bulanan: {ada: ya}, bruto: {ada: ya}}, maka: "{persen_menurut_bruto}"}
        - {bila: {banyak_bulan: {di_atas: 0}}, maka: "{persen_bulan_berikut}"}
        - {bila: {bulanan: {ada: ya}, kontrak.nilai: {bukan: kontrak.nilai_awal}}, maka: "{persen_menurut_bruto}"} # menanyakan `bruto`
