parameter: [{id: persen_wajar, tipe: persen, nilai: 80}]
fakta:
  - {id: harga_wajar, tipe: rupiah, turunan: {nilai: persen_wajar dari paket.hps}}
  - id: jumlah_rendah
    judul: Banyaknya penawaran rendah
    tipe: jumlah
    turunan: {nilai: banyaknya p dalam penawar dengan p.harga < harga_wajar}
  - {id: perlu_klarifikasi, tipe: ya-tidak, turunan: {jika: jumlah_rendah > 0}}
dokumen:
  - {id: surat-harga-rendah, judul: Surat pemberitahuan harga penawaran rendah, jenis: surat}
sop:
  - sop: tender-seleksi
    baris:
      - label: "10z"
        sebelum: "11"
        kegiatan: Memeriksa kewajaran harga
        pelaksana: {peran: pokja}
        keputusan:
          - id: harga-rendah
            cabang:
              - {nilai: diklarifikasi, jika: perlu_klarifikasi = ya, hasil: {ambang: harga_wajar}}
              - {nilai: wajar, jika: selain itu}
        dokumen:
          - {id: surat-harga-rendah, jika: keputusan.harga-rendah = diklarifikasi}
