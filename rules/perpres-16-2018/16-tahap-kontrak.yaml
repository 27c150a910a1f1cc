# Paket yang dimulai dari SOP pelaksanaan-kontrak, karena penyedianya sudah terpilih. Pembelian dengan kuitansi dan
# swakelola tidak mempunyai tahap ini, jadi menjalani seluruh prosedurnya.

pengecualian:
  - id: mulai-dari-kontrak
    pokok: Paket di luar tender dan seleksi yang penyedianya sudah terpilih
    sifat: melengkapi
    menurut:
      - {tempat: Pasal 28 ayat (1), kutipan: Bentuk Kontrak terdiri atas}
    isi: Bentuk kontrak dan jaminannya mengikuti metode dan nilai paket.
    ubah:
      sop:
        - sop: tahap-kontrak
          judul: Tahap Kontrak di Luar Tender dan Seleksi
          singkat: Tahap kontrak
          prosedur:
            rujukan: metode-nasional
            tahap: pelaksanaan-kontrak
            bagian: [kontrak-nasional]
            jika: >-
              paket.metode salah satu dari [e-purchasing, penunjukan-langsung, tender-cepat]
              atau paket.metode = pengadaan-langsung dan (paket.jenis salah satu dari [konstruksi, konsultansi]
              atau paket.nilai > batas_kuitansi atau paket.bentuk_kontrak != paling-sederhana)
          kolom: [{judul: PPK, peran: ppk}]
          baris:
            - {label: "1", jenis: mulai, kegiatan: Mulai}
            - label: "2"
              kegiatan: Memeriksa metode, bentuk kontrak, dan jaminan
              singkat: Metode
              pelaksana: {peran: ppk}
              panggil: [{sop: penentuan-metode}]
            - label: "3"
              kegiatan: Melaksanakan kontrak sampai pembayaran
              singkat: Kontrak dan pembayaran
              pelaksana: {peran: ppk}
              panggil:
                - {sop: kontrak-nasional, jika: keputusan.bentuk-kontrak != surat-pesanan}
                - {sop: kontrak-nasional, mulai: "5", jika: keputusan.bentuk-kontrak = surat-pesanan}
            - {label: "4", jenis: selesai, kegiatan: Selesai}
