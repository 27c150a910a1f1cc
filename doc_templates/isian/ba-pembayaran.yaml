# Isian naskah ba-pembayaran: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini, satu isian tiap pembayaran.
# Cukup `tagihan` yang diketik: yang tidak wajib dihitung dari isian.kontrak, pemeriksaan kemajuan, dan pembayaran sebelumnya.

pelengkap:
  judul: Berita acara pembayaran, kuitansi, dan daftar lampirannya
  kapan: "setelah serah terima pada pelaksanaan-kontrak/13, atau setelah pemeriksaan setiap termin"
  dasar: Pasal 53 ayat (1) Peraturan Presiden Nomor 16 Tahun 2018
kop: perangkat-daerah
isian:
  tagihan: {judul: nomor dan tanggal surat permohonan pembayaran, tipe: teks}
  ke: {judul: pembayaran ke-, tipe: jumlah}
  kemajuan: {judul: kemajuan pekerjaan yang diterima dalam persen, tipe: bilangan}
  persen: {judul: persen nilai kontrak yang dibayar, tipe: bilangan}
  dibayar_sebelumnya: {judul: prestasi yang telah dibayar sebelumnya, tipe: rupiah}
  bruto: {judul: nilai prestasi, tipe: rupiah}
  potongan_uang_muka: {judul: pengembalian uang muka, tipe: rupiah}
  retensi: {judul: retensi yang ditahan, tipe: rupiah}
  retensi_dibayarkan: {judul: retensi yang dibayarkan kembali, tipe: rupiah}
  denda: {judul: denda keterlambatan, tipe: rupiah}
  diterima: {judul: jumlah yang diterima penyedia, tipe: rupiah}
  lampiran:
    judul: lampiran yang ada
    tipe: daftar
    wajib: false
    kolom:
      dokumen: {judul: dokumen lampiran, tipe: teks}
      ada: {judul: ada atau tidak, tipe: ya-tidak}
turunan:
  nilai_kontrak: {pakai: {yang_ada: [kontrak.nilai]}}
  ke: {hitung: {tambah: [naskah_ke]}}
  pemeriksaan_nomor: {ambil: {dari: sebelumnya.ba_pemeriksaan_termin, kolom: nomor}}
  pemeriksaan_tanggal: {ambil: {dari: sebelumnya.ba_pemeriksaan_termin, kolom: tanggal}}
  bast_nomor: {ambil: {dari: sebelumnya.bast, kolom: nomor}}
  bast_tanggal: {ambil: {dari: sebelumnya.bast, kolom: tanggal}}
  bast_akhir_nomor: {ambil: {dari: sebelumnya.bast_akhir, kolom: nomor}}
  bast_akhir_tanggal: {ambil: {dari: sebelumnya.bast_akhir, kolom: tanggal}}
  # Sejak serah terima pekerjaan selesai seluruhnya, kecuali masih ada pemeriksaan termin sesudah tanggal itu.
  jeda_pemeriksaan: {hari: {dari: bast_tanggal, sampai: pemeriksaan_tanggal}}
  sudah_diserahkan: {menurut: {nilai: jeda_pemeriksaan, isi: {"0": 1}}}
  # Tanggal serah terima mungkin baru usulan jadwal, jadi pemeriksaan yang belum dibayar tetap menjadi batas.
  banyak_pemeriksaan: {banyak: {dari: sebelumnya.ba_pemeriksaan_termin}}
  ke_sesudah_termin: {hitung: {tambah: [ke], kurang: [banyak_pemeriksaan]}}
  termin_sudah_dibayar: {menurut: {nilai: ke_sesudah_termin, sejak: {"1": 1}}}
  kemajuan_akhir: {hitung: {tambah: [100], kali: [sudah_diserahkan, termin_sudah_dibayar]}}
  banyak_bast: {banyak: {dari: sebelumnya.bast}}
  kemajuan_serah_terima: {menurut: {nilai: banyak_bast, sejak: {"1": 100}}}
  kemajuan: {pakai: {yang_ada: [kemajuan_akhir, sebelumnya.ba_pemeriksaan_termin.kemajuan, kemajuan_serah_terima]}}
  tahapan: {ambil: {dari: kontrak.termin, kolom: tahapan, ke: ke}}
  persen_termin: {ambil: {dari: kontrak.termin, kolom: persen, ke: ke}}
  persen_sebelumnya: {jumlah: {dari: sebelumnya.ba_pembayaran, kolom: persen}}
  persen_sisa: {hitung: {tambah: [kemajuan], kurang: [persen_sebelumnya]}}
  persen: {pakai: {yang_ada: [persen_termin, persen_sisa]}}
  persen_sampai_kini: {hitung: {tambah: [persen_sebelumnya, persen]}}
  # Dihitung dari awal setiap kali, supaya pembulatan tidak menyisakan satu rupiah pun pada pembayaran terakhir.
  prestasi_sampai_kini: {hitung: {tambah: [nilai_kontrak], kali: [persen_sampai_kini], bagi: [100]}}
  dibayar_sebelumnya: {jumlah: {dari: sebelumnya.ba_pembayaran, kolom: bruto}}
  bruto: {hitung: {tambah: [prestasi_sampai_kini], kurang: [dibayar_sebelumnya]}}
  sisa_kontrak: {hitung: {tambah: [nilai_kontrak], kurang: [dibayar_sebelumnya, bruto]}}
  uang_muka: {jumlah: {dari: sebelumnya.ba_uang_muka, kolom: nilai}}
  uang_muka_sampai_kini: {hitung: {tambah: [uang_muka], kali: [persen_sampai_kini], bagi: [100]}}
  uang_muka_dikembalikan: {jumlah: {dari: sebelumnya.ba_pembayaran, kolom: potongan_uang_muka}}
  potongan_uang_muka: {hitung: {tambah: [uang_muka_sampai_kini], kurang: [uang_muka_dikembalikan]}}
  jaminan_pemeliharaan: {saring: {dari: kontrak.jaminan, kolom: jenis, sama: [pemeliharaan]}}
  banyak_jaminan: {banyak: {dari: jaminan_pemeliharaan}}
  ditahan: {menurut: {nilai: banyak_jaminan, isi: {"0": 1}, lain: 0}} # jaminan pemeliharaan menggantikan retensi
  retensi: {hitung: {tambah: [bruto], kali: [kontrak.retensi_persen, ditahan], bagi: [100]}}
  # Bila tidak ada lagi prestasi yang dibayar, yang masih terutang hanyalah retensi.
  tinggal_retensi: {menurut: {nilai: persen, isi: {"0": 1}, lain: 0}}
  retensi_ditahan: {jumlah: {dari: sebelumnya.ba_pembayaran, kolom: retensi}}
  retensi_dilepas: {jumlah: {dari: sebelumnya.ba_pembayaran, kolom: retensi_dibayarkan}}
  retensi_dibayarkan: {hitung: {tambah: [retensi_ditahan], kurang: [retensi_dilepas], kali: [tinggal_retensi]}}
  jumlah_pembayaran: {hitung: {tambah: [bruto, retensi_dibayarkan], kurang: [potongan_uang_muka, retensi]}}
  tanggal_penyerahan: {pakai: {yang_ada: [bast_tanggal, tanggal]}}
  ppn_menurut_kontrak: {pakai: {yang_ada: [1]}}
  pajak: {sertakan: pajak}
  denda_seluruhnya: {jumlah: {dari: sebelumnya.perhitungan_denda, kolom: jumlah}}
  denda_dipotong: {jumlah: {dari: sebelumnya.ba_pembayaran, kolom: denda}}
  denda: {hitung: {tambah: [denda_seluruhnya], kurang: [denda_dipotong]}}
  diterima: {hitung: {tambah: [jumlah_pembayaran], kurang: [ppn, pph, denda]}}
  # Bendahara yang tidak disebut profil atau kasus menulis namanya dengan tangan.
  keuangan: {baris: {isi: [{bendahara: "{bendahara.nama}"}]}}
  bendahara_disebut: {saring: {dari: keuangan, kolom: bendahara, ada: true}}
