# Uang muka yang belum kembali pada tanggal naskah, untuk pembayaran, surat pemutusan, dan surat pencairan jaminan.

isian:
  uang_muka_dilunasi:
    judul: seluruh uang muka yang sudah kembali di luar pembayaran, dari setoran atau pencairan jaminan
    tipe: rupiah
    wajib: false
    dapat_diduga: true

turunan:
  uang_muka: {jumlah: {dari: sebelumnya.ba_uang_muka, kolom: nilai}}
  uang_muka_dikembalikan: {jumlah: {dari: sebelumnya.ba_pembayaran, kolom: potongan_uang_muka}}
  uang_muka_sudah_disetor: {jumlah: {dari: sebelumnya.ba_pembayaran, kolom: uang_muka_disetor}}
  sisa_menurut_pembayaran: {nilai: terbesar (uang_muka dikurangi uang_muka_dikembalikan dikurangi uang_muka_sudah_disetor) dan 0}

  # Jumlahnya kumulatif, jadi yang berlaku adalah yang terakhir disebut, bukan jumlahnya.
  pembayaran_berpelunasan: {saring: {dari: sebelumnya.ba_pembayaran, kolom: uang_muka_dilunasi, ada: true}}
  pemutusan_berpelunasan: {saring: {dari: sebelumnya.pemutusan_kontrak, kolom: uang_muka_dilunasi, ada: true}}
  dilunasi_terdahulu:
    nilai: terbesar (0 + pembayaran_berpelunasan.uang_muka_dilunasi) dan pemutusan_berpelunasan.uang_muka_dilunasi

  # Surat pencairan belum berarti uangnya diterima, jadi hanya menjadi sebab untuk bertanya.
  surat_pencairan: {saring: {dari: sebelumnya.surat_jaminan, kolom: sebab_pencairan, ada: true}}
  jenis_dicairkan: {gabung: {dari: surat_pencairan, kolom: jenis, pemisah: ","}}
  dilunasi:
    tabel:
      baris:
        - {bila: {uang_muka_dilunasi: {ada: ya}}, maka: "{uang_muka_dilunasi}"}
        - {bila: {sisa_menurut_pembayaran: {ada: ya, sampai: dilunasi_terdahulu}}, maka: "{dilunasi_terdahulu}"}
        - bila: {jenis_dicairkan: {ada: ya, kata: [uang muka]}}
          maka: "{dilunasi_terdahulu}"
          menduga: {uang_muka_dilunasi: belum ada yang baru diterima}
        - maka: "{dilunasi_terdahulu}"
  sisa_uang_muka: {nilai: terbesar (sisa_menurut_pembayaran dikurangi dilunasi) dan 0}
