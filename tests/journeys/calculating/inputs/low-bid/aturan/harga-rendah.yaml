parameter:
  - {id: persen_wajar, judul: Batas kewajaran, tipe: persen, nilai: 80}
fakta:
  - {id: harga_wajar, judul: Harga wajar terendah, tipe: rupiah, turunan: {nilai: persen_wajar kali paket.hps}}
  - id: jumlah_rendah
    judul: Jumlah penawaran rendah
    tipe: jumlah
    turunan: {nilai: banyaknya p dalam penawar dengan (p.harga < harga_wajar dan p.tercantum = tidak)}
  - {id: perlu_klarifikasi, judul: Perlu klarifikasi, tipe: ya-tidak, turunan: {jika: jumlah_rendah > 0}}
dokumen:
  - {id: surat-harga-rendah, judul: Surat klarifikasi harga rendah, jenis: surat}
sop:
  - sop: tender-seleksi
    baris:
      - label: "10k"
        kegiatan: Memeriksa kewajaran harga
        pelaksana: {peran: pokja}
        keputusan:
          - id: harga-rendah
            judul: Kewajaran harga
            cabang:
              - {aturan: harga-rendah-ada, nilai: diklarifikasi, jika: perlu_klarifikasi = ya, hasil: {ambang: harga_wajar}}
              - {aturan: harga-rendah-tiada, nilai: wajar, jika: perlu_klarifikasi = tidak}
        dokumen:
          - {id: surat-harga-rendah, jika: keputusan.harga-rendah = diklarifikasi}
