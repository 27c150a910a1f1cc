# Hak dan utang penyedia pada tanggal naskah, untuk surat pemutusan dan surat pencairan jaminan. Di atasnya naskah menyebut `prestasi`.

turunan:
  nilai_kontrak: {pakai: {yang_ada: [kontrak.nilai]}}
  nilai_prestasi: {hitung: {tambah: [nilai_kontrak], kali: [prestasi], bagi: [100]}}
  dibayar: {jumlah: {dari: sebelumnya.ba_pembayaran, kolom: bruto}}
  belum_dibayar: {hitung: {tambah: [nilai_prestasi], kurang: [dibayar], paling_sedikit: 0}}
  lebih_bayar: {hitung: {tambah: [dibayar], kurang: [nilai_prestasi], paling_sedikit: 0}}
  angsuran: {sertakan: sisa-uang-muka}
  retensi_dipotong: {jumlah: {dari: sebelumnya.ba_pembayaran, kolom: retensi}}
  retensi_dibayarkan: {jumlah: {dari: sebelumnya.ba_pembayaran, kolom: retensi_dibayarkan}}
  retensi_ditahan: {hitung: {tambah: [retensi_dipotong], kurang: [retensi_dibayarkan], paling_sedikit: 0}}
  belum_selesai: {tabel: {baris: [{bila: {sebelumnya.bast.tanggal: {ada: ya, sebelum: tanggal}}, maka: 0}, {maka: 1}]}}
  hak_penyedia: {hitung: {tambah: [belum_dibayar, retensi_ditahan], kali: [belum_selesai]}}
