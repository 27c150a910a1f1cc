peran: [{id: ppid, nama: PPID}]
koleksi:
  - id: permintaan.butir
    judul: Informasi yang diminta
    kolom: [{id: uraian, tipe: teks}, {id: dikecualikan, tipe: ya-tidak}, {id: lembar, tipe: jumlah}]
parameter:
  - {id: tarif, judul: Tarif per lembar, tipe: rupiah, nilai: 500}
  - {id: batas_gratis, judul: Biaya yang dibebaskan, tipe: rupiah, nilai: 10000}
fakta:
  - id: lembar
    judul: Lembar yang disalin
    tipe: jumlah
    turunan: {nilai: jumlah b.lembar untuk setiap b dalam permintaan.butir dengan b.dikecualikan = tidak}
  - {id: biaya, judul: Biaya salinan, tipe: rupiah, turunan: {nilai: lembar kali tarif}}
  - {id: batas, judul: Batas jawaban, tipe: tanggal, turunan: {nilai: tanggal + 10 hari kerja}}
  - {id: lunas, judul: Sudah dibayar, tipe: ya-tidak}
dokumen:
  - {id: tagihan, judul: Pemberitahuan biaya, jenis: surat}
  - {id: tanda-lunas, judul: Tanda lunas, jenis: surat}
sop:
  - sop: informasi
    judul: Permohonan informasi publik
    kolom: [{judul: PPID, peran: ppid}]
    baris:
      - label: "1"
        kegiatan: Menghitung biaya
        keputusan:
          - id: pungutan
            judul: Pungutan
            cabang:
              - {aturan: ditagih, nilai: ditagih, jika: biaya > batas_gratis, hasil: {tagihan: biaya, paling_lambat: batas}}
              - {aturan: gratis, nilai: gratis, jika: biaya <= batas_gratis, hasil: {paling_lambat: batas}, lanjut: "3"}
        dokumen:
          - {id: tagihan, jika: keputusan.pungutan = ditagih}
      - label: "2"
        kegiatan: Menerima pembayaran
        keputusan:
          - id: pembayaran
            judul: Pembayaran
            cabang:
              - {aturan: dibayar, nilai: dibayar, jika: lunas = ya}
              - {aturan: tidak-dibayar, nilai: tidak-dibayar, jika: lunas = tidak, lanjut: selesai, status: ditolak}
        dokumen:
          - {id: tanda-lunas, jika: keputusan.pembayaran = dibayar}
      - {label: "3", kegiatan: Menyerahkan salinan}
