koleksi:
  - {id: klaim.nota, judul: Nota, kolom: [{id: volume, tipe: bilangan}]}
parameter:
  - {id: batas_kecil, tipe: bilangan, nilai: "1,125"}
  - {id: batas_sedang, tipe: bilangan, nilai: "12,5"}
  - {id: pajak, tipe: persen, nilai: "2,5"}
fakta:
  - {id: liter, tipe: bilangan}
  - {id: mendesak, tipe: ya-tidak}
  - {id: total, tipe: bilangan, turunan: {nilai: jumlah b.volume untuk setiap b dalam klaim.nota}}
  - {id: biaya, tipe: rupiah, turunan: {nilai: liter kali Rp10.000 kali (1 + pajak)}}
dokumen: [{id: kupon, judul: Kupon, jenis: surat}]
sop:
  - sop: bbm
    judul: Klaim bahan bakar
    kolom: [{judul: PPID, peran: ppid}]
    baris:
      - label: "1"
        kegiatan: Memilih penyetuju
        keputusan:
          - id: penyetuju
            pilih: pertama
            cabang:
              - {nilai: kasi, jika: liter <= batas_kecil, hasil: {disetujui: liter}, lanjut: "2"}
              - {nilai: kabag, jika: liter <= batas_sedang, hasil: {disetujui: liter}, lanjut: "3"}
              - {nilai: sekda, jika: mendesak = ya, lanjut: "4"}
              - {nilai: bupati, jika: selain itu, lanjut: "5"}
        dokumen: [{id: kupon}]
      - {label: "2", kegiatan: Kasi menyetujui, lanjut: selesai}
      - {label: "3", kegiatan: Kabag menyetujui, lanjut: selesai}
      - {label: "4", kegiatan: Sekda menyetujui, lanjut: selesai}
      - {label: "5", kegiatan: Bupati menyetujui}
  - sop: rekap
    judul: Rekap nota
    kolom: [{judul: PPID, peran: ppid}]
    baris:
      - label: "1"
        kegiatan: Menjumlahkan nota
        keputusan:
          - id: rekap
            cabang: [{nilai: dicatat, jika: selain itu, hasil: {semua: total}}]
