# Jaminan pelaksanaan yang rupiahnya belum dapat dihitung disebut dengan persennya. Di atasnya naskah menyertakan jaminan.yaml.

turunan:
  perkiraan_kontrak:
    judul: perkiraan nilai kontrak selama harga pemenang belum diisi
    tabel:
      baris:
        - {bila: {pemenang.harga: {ada: ya}}, maka: 0}
        - {bila: {kontrak.nilai: {ada: ya}}, maka: "{kontrak.nilai}"}
        - {bila: {hps: {ada: ya}}, maka: "{hps}"}
        - maka: 0
  jaminan_disyaratkan: # syaratnya seperti `diwajibkan` dalam sppbj.yaml
    judul: jaminan pelaksanaan disebut meskipun tanpa nilai
    tabel:
      baris:
        - {bila: {keputusan.kewajiban_jaminan_pelaksanaan: wajib}, maka: 1}
        - {bila: {keputusan.kewajiban_jaminan_pelaksanaan: tidak-wajib}, maka: 0}
        - {bila: {perkiraan_kontrak: {sampai: menurut_aturan.batas_jaminan_pelaksanaan}}, maka: 0}
        - {bila: {pemeriksaan_beralasan: {ada: ya, kata: [jaminan-pelaksanaan-tidak-diminta]}}, maka: 0}
        - {bila: {jenis_paket: {ada: ya, selain: [konsultansi]}, bebas_jaminan: 0}, maka: 1}
        - maka: 0
  jaminan_dalam_persen:
    judul: besar jaminan pelaksanaan dalam persen
    kalimat:
      bunyi: >-
        {aturan_jaminan.persen}% dari nilai kontrak (atau {aturan_jaminan.persen}% dari nilai HPS, apabila penawaran terkoreksi
        di bawah {aturan_jaminan.ambang}% dari nilai HPS)
