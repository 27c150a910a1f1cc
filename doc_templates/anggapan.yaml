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
  isian.kontrak.sskk.pencairan_jaminan: hasilnya disetorkan ke kas umum daerah
  isian.kontrak.sskk.serah_terima_sebagian: tidak ada
  isian.kontrak.sskk.gambar_terpasang: diserahkan pada serah terima pertama
  isian.kontrak.sskk.penyesuaian_harga: tidak diberlakukan
  isian.kontrak.sskk.fasilitas: tidak ada
  isian.adendum-kontrak.rekening_baru.atas_nama: penyedia itu sendiri
  isian.hps.batas_akhir: belum direncanakan
  isian.surat-pesanan.pelaksana: pejabat yang berwenang menurut nilai paket
  isian.ba-pemeriksaan-bersama.pengawas.jabatan: Pengawas Pekerjaan
  isian.ba-pemeriksaan-termin.pengawas.jabatan: Pengawas Pekerjaan
  isian.ba-persiapan-pelaksanaan.pengawas.jabatan: Pengawas Pekerjaan
  isian.laporan-pelaksanaan-pemilihan.daftar_paket.hasil: belum ada hasil pemilihan
  isian.laporan-pelaksanaan-pemilihan.daftar_paket.hps: tanpa HPS

kosong: # anggapannya hanya berarti “tidak ada”, jadi tidak ditampilkan sebagai usulan
  - penyedia.penawaran.nilai_teknis
  - isian.hps.batas_akhir

kecuali: # pada baris dengan nilai ini, kosong adalah hal biasa dan bukan anggapan
  isian.laporan-pelaksanaan-pemilihan.daftar_paket.hps: {metode: Pengadaan Langsung} # belanja kecil tidak ber-HPS

selalu: # kelompok yang tetap dicetak walaupun seluruhnya kosong
  - isian.kontrak.sskk

menurut: # isian yang ditetapkan aturan menurut nilai paket, sehingga ikut bersandar pada anggapannya
  isian.kontrak.bentuk: paket.bentuk_kontrak

# Halaman hanya menandai usulan yang berupa dugaan. Hitungan, `lazim`, `bawaan`, dan yang `dihitung` bukan dugaan.
# Dalam daftar-daftar di bawah ini, * berarti apa saja.
bawaan: # berlaku di setiap paket selama tidak diketik lain; halaman penyiapan kantor menampilkannya
  paket.bentuk_kontrak: Bentuk kontrak adalah yang paling sederhana menurut nilainya.
  isian.kontrak.bentuk: Selama bentuknya belum ditentukan, naskah menyebutnya “Kontrak”.
  isian.kontrak.jenis: Kontrak konstruksi adalah kontrak harga satuan; yang lain lumsum.
  isian.kontrak.cara_bayar: Kontrak tanpa termin dibayar sekaligus.
  isian.kontrak.uang_muka_persen: Uang muka tidak diberikan.
  isian.kontrak.pemeliharaan_hari: Hanya konstruksi yang mempunyai masa pemeliharaan, 180 hari.
  isian.kontrak.retensi_persen: Retensi hanya ditahan bila ada masa pemeliharaan, sebesar yang ditetapkan aturan.
  isian.kontrak.denda: Denda keterlambatan dihitung dari nilai seluruh kontrak.
  isian.*.cacat_mutu_bulan: Masa tanggung jawab atas cacat mutu 6 bulan, atau lebih lama bila masa pemeliharaannya lebih panjang.
  isian.kontrak.edisi_syarat: Kontrak memakai syarat umum bawaan, kecuali kantor mengganti templatnya.
  isian.kontrak.sskk.*: Kontrak tidak mengatur serah terima sebagian, penyesuaian harga, dan fasilitas. Jaminan yang dicairkan masuk kas umum daerah, dan gambar terpasang diserahkan pada serah terima pertama.
  isian.*.cara_pembayaran: Kontrak dibayar langsung (LS), dan kuitansi dari uang persediaan (UP).
  isian.*.atas_nama: Rekening adalah atas nama penyedia itu sendiri.
  penyedia.penawaran.harga_terkoreksi: Koreksi aritmetik tidak mengubah harga penawaran.
  penyedia.penawaran.harga_negosiasi: Tanpa harga negosiasi, harga penawaran berlaku.
  isian.surat-pesanan.pelaksana: Pesanan katalog dibuat pejabat yang berwenang menurut nilainya.

ditawarkan: # tetap dugaan meskipun berasal dari lazim.yaml, dan tidak wajib dijawab meskipun sebuah tabel `menduga`-nya
  - penyedia.pembuktian.dokumen
  - isian.penetapan-metode.tempat
  - isian.penetapan-metode.pertimbangan*
  - isian.penetapan-metode.metode_*
  - isian.penetapan-metode.*_teknis
  - isian.*.pukul

dihitung: # mengikuti nilai lain dalam paket ini, menurut tabel pajak atau naskah terdahulu, seperti halnya hitungan
  - isian.sk-ppk.pelimpahan
  - paket.tahun_anggaran
  - pejabat.* # pangkat dan golongan yang pernah terbit untuk orang yang sama
  - isian.kontrak.nilai_sebelum_ppn
  - isian.*.perlakuan_ppn
  - isian.*.tanggal_faktur
  - isian.*.tahun_beban
  - isian.ba-pembayaran.kemajuan
  - isian.kuitansi.jumlah_pembayaran
  - isian.perhitungan-denda.diserahkan
  - isian.hps.batas_akhir
  - isian.penilaian-katalog.ditelusuri
  - isian.survei-harga.harga.dilihat
  - isian.undangan-langsung.pukul_kualifikasi
  - isian.undangan-langsung.tanggal_negosiasi
  - isian.sppbj.batas_tanda_tangan
  - isian.dok-persiapan-pengadaan.isi_bundel*
  - isian.*.ppn
  - isian.*.pph
  - isian.*.pajak_daerah
  - isian.*.pph_persen
  - isian.*.jenis_pph
  - isian.*.pemungut_pajak
  - isian.tanda-terima-surat.penyerah # menurut baris 1, auditor sendiri yang mengajukan suratnya
  - isian.kontrak.nilai
  - isian.kontrak.selesai # tanggal mulai ditambah masanya
  - isian.spk.bahpl
  - isian.spk.undangan
  - isian.ba-uang-muka.nilai
  - isian.ba-pembayaran.persen
  - isian.ba-pemeriksaan-termin.pekerjaan.uraian
  - isian.ba-pemeriksaan-termin.pekerjaan.lalu
  - isian.ba-pemeriksaan-hasil.hasil_periksa*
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
  # Salinan dari isian lain dalam paket yang sama.
  - isian.*.tempat
  - isian.adendum-kontrak.volume*
  - isian.adendum.perubahan*
  - isian.ba-hasil-langsung.sebab_gagal
  - isian.ba-klarifikasi-negosiasi.rincian_negosiasi*
  - isian.ba-pembayaran.kode_rekening_beban
  - isian.ba-pemeriksaan-bersama.pengukuran*
  - isian.bast*.hasil_pekerjaan*
  - isian.bast-akhir.perbaikan.uraian
  - isian.bast-pembelian.rincian*
  - isian.bast-pembelian.wakil
  - isian.bast-swakelola.keluaran
  - isian.hasil-daftar-hitam.sanksi*
  - isian.jawaban-sanggah*.alamat_penyanggah
  - isian.kontrak.barang.bagian
  - isian.kontrak.barang.satuan
  - isian.kontrak.barang.uraian
  - isian.kontrak.lingkup
  - isian.kuitansi.wakil
  - isian.nota-pesanan.alamat_penyedia
  - isian.nota-pesanan.rincian.uraian
  - isian.nota-pesanan.rincian.volume
  - isian.pemutusan-kontrak.uraian
  - isian.pengumuman-tender.uraian_singkat
  - isian.sk-*.beban_biaya
  - isian.surat-jaminan.jenis
  - isian.surat-jaminan.mulai
  - isian.surat-jaminan.nilai
  - isian.surat-jaminan.nomor_jaminan
  - isian.surat-jaminan.penerbit
  - isian.surat-jaminan.selesai
  - isian.surat-pesanan.jaminan_*
  - isian.surat-pesanan.produk.uraian
  - isian.survei-harga.harga.uraian
  - isian.tanda-terima-surat.penerima*
  - isian.undangan-langsung.uraian
  - isian.usulan-daftar-hitam.*_pemutusan
  - penyedia.pembuktian.wakil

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

milik_paket_itu: # dalam salinan, nilai ini tentang penyedia atau pembayaran paket asalnya, dan formulir mengatakannya
  - isian.*.perlakuan_pp?
  - isian.*.jenis_pph
  - isian.*.pph_persen
  - isian.*.pemungut_pajak
  - isian.*.alasan_pajak
  - isian.*_beban
  - isian.*.alamat_penyedia
  - isian.*.wakil
  - isian.*.rekening*

# Halaman periksa sebelum terbit memuat setiap jumlah rupiah, yang `didahulukan`, dan nilai-nilai ini.
syarat_bayar:
  - isian.kontrak.cara_bayar
  - isian.*.cara_pembayaran
  - isian.*.perlakuan_pph
  - isian.*.jenis_pph
  - isian.*.kode_rekening_beban
  - isian.*.kegiatan_beban
  - isian.*.sumber_dana_beban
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
  - isian.surat-pesanan.pelaksana
  - "*.rekening.nomor"
  - "*.rekening_baru.nomor"
persyaratan: # tabel yang dicetak pengumuman
  - isian.*.syarat_peserta
  - isian.*.syarat_kualifikasi
diserahkan: # tabel yang menyatakan berapa yang datang: kolom pertama dan kolom ini
  - isian.bast*.rincian.volume
  - isian.bast*.hasil_pekerjaan.volume
  - isian.ba-pemeriksaan-hasil.hasil_periksa.volume_diterima
