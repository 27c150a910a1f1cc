# Nilai yang boleh kosong, tetapi tanpanya naskah mencetak hal lain. Selama kosong, anggapannya tercantum sebagai usulan
# pada naskah yang membacanya, sampai salah satu naskah itu terbit. Kolom tabel ditulis tanpa nomor baris.

anggapan:
  penyedia.penawaran.harga_terkoreksi: sama dengan harga penawaran
  penyedia.penawaran.harga_negosiasi: tidak ada negosiasi
  penyedia.penawaran.nilai_teknis: tidak diberi nilai
  penyedia.penawaran.memenuhi: lulus semua tahap evaluasi
  paket.bentuk_kontrak: yang paling sederhana
  isian.kontrak.bentuk: belum ditentukan, jadi disebut “Kontrak”
  isian.kontrak.uang_muka_persen: tidak diberikan
  isian.kontrak.rekening.atas_nama: penyedia itu sendiri
  isian.adendum-kontrak.rekening_baru.atas_nama: penyedia itu sendiri
  isian.hps.batas_akhir: belum direncanakan
  isian.surat-pesanan.pelaksana: pejabat yang berwenang menurut nilai paket
  isian.ba-pemeriksaan-bersama.pengawas.jabatan: Pengawas Pekerjaan
  isian.ba-pemeriksaan-termin.pengawas.jabatan: Pengawas Pekerjaan
  isian.ba-persiapan-pelaksanaan.pengawas.jabatan: Pengawas Pekerjaan
  isian.laporan-pelaksanaan-pemilihan.daftar_paket.hasil: belum ada hasil pemilihan
  isian.laporan-pelaksanaan-pemilihan.daftar_paket.hps: tanpa HPS

kecuali: # pada baris dengan nilai ini, kosong adalah hal biasa dan bukan anggapan
  isian.laporan-pelaksanaan-pemilihan.daftar_paket.hps: {metode: Pengadaan Langsung} # belanja kecil tidak ber-HPS

menurut: # isian yang ditetapkan aturan menurut nilai paket, sehingga ikut bersandar pada anggapannya
  isian.kontrak.bentuk: paket.bentuk_kontrak

# Halaman hanya menanyakan usulan yang berupa dugaan. Dalam dua daftar ini, * berarti apa saja.
dihitung: # mengikuti nilai lain menurut tabel pajak atau naskah terdahulu, seperti halnya hitungan
  - isian.*.ppn
  - isian.*.pph
  - isian.*.pph_persen
  - isian.*.jenis_pph
  - isian.*.pemungut_pajak
  - isian.ba-pembayaran.tahun_beban
  - isian.tanda-terima-surat.penyerah # menurut baris 1, auditor sendiri yang mengajukan suratnya
  - isian.kontrak.nilai
  - isian.kontrak.selesai # tanggal mulai ditambah masanya
  - isian.spk.bahpl
  - isian.spk.undangan
  - isian.ba-uang-muka.nilai
  - isian.ba-pembayaran.persen
  - isian.ba-pemeriksaan-termin.pekerjaan.uraian
  - isian.ba-pemeriksaan-termin.pekerjaan.lalu
  - isian.ba-pemeriksaan-hasil.hasil_periksa.uraian
  - isian.ba-pemeriksaan-hasil.hasil_periksa.volume_kontrak
  - isian.bast-akhir.pengembalian
  - isian.laporan-hasil-pemilihan.sanggah*
  - isian.register-risiko.tahap
  - isian.register-risiko.unit
  - isian.register-risiko.penugasan
  - isian.register-risiko.periode
  - isian.register-risiko.kriteria
  - isian.*-risiko.risiko.kode
  - isian.*-risiko.risiko.kejadian
  - isian.register-risiko.risiko.penyebab
  - isian.register-risiko.risiko.dampak
  - isian.register-risiko.risiko.probabilitas
  - isian.register-risiko.risiko.tingkat_dampak
  - isian.register-risiko.risiko.pengendalian

didahulukan: # mengubah uang atau akibat hukum, seperti setiap jumlah rupiah
  - penyedia.*
  - paket.bentuk_kontrak
  - paket.kode_rekening
  - paket.sumber_dana
  - isian.belanja.*
  - isian.*.perlakuan_pp?
  - isian.*.cara_pembayaran
  - isian.*.tanggal_faktur
  - isian.*_beban
  - isian.*_persen
  - isian.*.pemeliharaan_*
  - isian.*.cacat_mutu_bulan
  - isian.*.benar
  - isian.*.kemajuan
  - isian.kontrak.jenis
  - isian.kontrak.denda
  - isian.kontrak.cara_bayar
  - isian.kontrak.mulai
  - isian.kontrak.selesai
  - isian.kontrak.masa_hari
  - isian.bast*.tanggal
  - isian.bast-pembelian.rincian*

# Halaman periksa sebelum terbit memuat setiap jumlah rupiah, yang `didahulukan`, dan nilai-nilai ini.
tenggat:
  - isian.*.mulai
  - isian.*.selesai
  - isian.*_mulai
  - isian.*_selesai
  - isian.*.batas*
  - isian.*_batas*
  - isian.*_sampai
  - isian.*_hari
  - isian.*.tahapan
  - isian.*.pukul
  - isian.*_pukul
  - isian.*.sanggah_akhir
  - isian.*.berakhir
  - isian.*.selesai_baru
  - isian.*.jaminan_baru
  - isian.*.rencana_tanda_tangan
  - isian.*.cacat_mutu_bulan
  - fakta.*_selesai
pihak:
  - penyedia.nama
  - penyedia.wakil.nama
  - pejabat.*.nama
  - "*.rekening.nomor"
  - "*.rekening_baru.nomor"
