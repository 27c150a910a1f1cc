# Setiap pemeriksaan berbicara tentang `salah` dan diam tentang `boleh`, yang tampak ganjil tetapi sah.
# Keduanya tambalan atas contoh lengkap (barang, konsultansi, jalan) atau contoh lain menurut namanya: ubah {tempat: nilai}, hapus
# [tempat]. `pokok`: yang diuji, bila beberapa pokok menjadi satu pemeriksaan.

- pemeriksaan: hps-melebihi-pagu
  salah: {kasus: barang, ubah: {paket.hps: 2500000000}}
  boleh: {kasus: barang, ubah: {paket.hps: 2400000000}, karena: HPS boleh tepat sama dengan pagu}
- pemeriksaan: hps-terdahulu-melebihi-pagu
  salah: {kasus: barang, ubah: {isian.hps: [{rincian: [{uraian: Ambulans, volume: 5 unit, harga_satuan: 520000000}]}, {tanggal: 2020-07-01}]}}
  boleh: {kasus: barang, ubah: {isian.hps: [{rincian: [{uraian: Ambulans, volume: 4 unit, harga_satuan: 520000000}]}, {tanggal: 2020-07-01}]}, karena: HPS pertama dikembalikan karena hal lain}
- pemeriksaan: tabel-nilai-tanpa-nilai-teknis
  salah: {kasus: konsultansi, hapus: ['penyedia[2].penawaran.nilai_teknis']}
  boleh: {kasus: barang, karena: berita acara barang tidak mencetak tabel nilai}
- pemeriksaan: rab-melebihi-pagu
  salah: {kasus: barang, ubah: {isian.laporan-reviu-spek-rab.nilai_rab: 2450000000}}
  boleh: {kasus: barang, ubah: {isian.laporan-reviu-spek-rab.nilai_rab: 2300000000}, karena: RAB boleh di bawah HPS; harga pasar dapat naik sesudah RAB}
- pemeriksaan: hps-baris-perkalian
  salah: {kasus: barang, ubah: {'isian.hps.rincian[1].harga_satuan': 521000000}}
  boleh: {kasus: konsultansi, ubah: {'isian.hps.rincian[1].volume': 12 orang x 10 bulan}, karena: 'volume boleh berupa perkalian, 12 x 10 = 120'}
- pemeriksaan: hps-jumlah-seluruhnya
  salah: {kasus: barang, ubah: {paket.hps: 2325000000}}
  boleh: {kasus: konsultansi, ubah: {paket.hps: 11500000000}, karena: jumlah Rp11.500.060.000 dibulatkan ke bawah; templat sebaiknya mencetak baris dibulatkan}
- pemeriksaan: hps-jumlah-seluruhnya
  pokok: PPN sebelum ada kontrak, menurut hari kasus
  salah: {kasus: barang, ubah: {paket.hps: 2325000000}, hapus: [isian.hps.ppn, isian.kontrak]}
  boleh: {kasus: barang, hapus: [isian.hps.ppn, isian.kontrak], karena: 10% dari rincian}
- pemeriksaan: hps-ppn-lebih
  salah: {kasus: barang, ubah: {isian.hps.ppn: 235200000}}
  boleh: {kasus: barang, ubah: {isian.hps.ppn: 213818000}, karena: PPN dibulatkan ke ribuan}
- pemeriksaan: hps-ppn-kurang
  salah: {kasus: barang, ubah: {isian.hps.ppn: 21381818}}
  boleh: {kasus: barang, ubah: {isian.hps.ppn: 213818181}, karena: selisih satu rupiah}
- pemeriksaan: penawaran-di-atas-hps
  salah: {kasus: barang, ubah: {'penyedia[3].penawaran.harga': 2360000000}}
  boleh: {kasus: konsultansi, ubah: {'penyedia[3].penawaran.harga': 11620000000}, karena: 'pada jasa konsultansi biaya boleh di atas HPS, lalu dinegosiasikan'}
- pemeriksaan: harga-pemenang-di-atas-pagu
  salah: {kasus: konsultansi, ubah: {'penyedia[1].penawaran.harga_negosiasi': 12100000000, isian.kontrak.nilai: 12100000000}}
  boleh: {kasus: konsultansi, ubah: {'penyedia[1].penawaran.harga': 12080000000, 'penyedia[1].penawaran.harga_negosiasi': 11900000000}, karena: 'penawaran semula di atas pagu, hasil negosiasinya tidak'}
- pemeriksaan: negosiasi-menaikkan-harga
  salah: {kasus: konsultansi, ubah: {'penyedia[1].penawaran.harga_negosiasi': 11280000000}}
  boleh: {kasus: konsultansi, ubah: {'penyedia[1].penawaran.harga_negosiasi': 11180000000}, karena: negosiasi dapat berakhir dengan harga tetap}
- pemeriksaan: rincian-negosiasi-tidak-cocok
  salah: {kasus: konsultansi, ubah: {'isian.ba-klarifikasi-negosiasi.rincian_negosiasi[2].menjadi': 1495000000}}
  boleh: {kasus: konsultansi, ubah: {isian.ba-klarifikasi-negosiasi.rincian_negosiasi: [{uraian: Biaya langsung personel, semula: 9680000000, menjadi: 9600000000}]}, karena: hanya butir yang berubah yang dirinci}
- pemeriksaan: negosiasi-tanpa-rincian
  salah: {kasus: barang, ubah: {'penyedia[2].penawaran.harga_negosiasi': 2280000000}}
  boleh: {kasus: barang, ubah: {isian.ba-klarifikasi-negosiasi.kesepakatan: [{uraian: pelatihan pengemudi sebelum serah terima}]}, karena: kesepakatan teknis tanpa negosiasi harga}
- pemeriksaan: nilai-kontrak-bukan-hasil-pemilihan
  salah: {kasus: barang, ubah: {isian.kontrak.nilai: 2290000000}}
  boleh: {kasus: konsultansi, ubah: {'penyedia[1].penawaran.harga_terkoreksi': 11190000000}, karena: koreksi aritmatik lalu negosiasi; yang berlaku hasil negosiasi}
- pemeriksaan: barang-kontrak-tidak-sejumlah-nilai
  salah: {kasus: barang, ubah: {'isian.kontrak.barang[2].harga_satuan': 654000000}}
  boleh: {kasus: barang, ubah: {'isian.kontrak.barang[1].harga_satuan': 500000000, 'isian.kontrak.barang[2].harga_satuan': 586363636}, karena: harga satuan sebelum PPN 10%}
- pemeriksaan: barang-kontrak-tidak-sejumlah-nilai
  pokok: spk-bertanggal-di-kontrak
  salah: {kasus: surat-perintah-kerja, ubah: {isian.kontrak.tanggal: 2020-07-16, isian.kontrak.nilai: 178500000}, hapus: [isian.spk.tanggal]}
  boleh: {kasus: surat-perintah-kerja, ubah: {isian.kontrak.tanggal: 2020-07-16, isian.kontrak.nilai: 163350000}, hapus: [isian.spk.tanggal], karena: harga satuan sebelum PPN 10%}
- pemeriksaan: kuantitas-kontrak-bukan-hps
  salah: {kasus: barang, ubah: {'isian.kontrak.barang[1].kuantitas': 2}}
  boleh: {kasus: barang, ubah: {'isian.kontrak.barang[1].kuantitas': 2, fakta.perubahan_dokumen: [kak-spesifikasi], fakta.ppk_setuju_perubahan: true}, karena: jumlah unit diubah dengan adendum dokumen pemilihan}
- pemeriksaan: denda-bukan-satu-permil
  salah: {kasus: barang, ubah: {isian.kontrak.denda: 1/100 (satu per seratus) dari nilai kontrak}}
  boleh: {kasus: barang, ubah: {isian.kontrak.denda: 1‰ (satu permil) dari harga bagian kontrak yang belum diserahkan}, karena: denda atas bagian kontrak diperbolehkan}
- pemeriksaan: jaminan-pelaksanaan-kurang
  salah: {kasus: barang, ubah: {isian.sppbj.jaminan_nilai: 11475000}}
  boleh: {kasus: barang, ubah: {isian.sppbj.jaminan_nilai: 115000000}, karena: penerbit membulatkan ke atas}
- pemeriksaan: jaminan-pelaksanaan-tidak-diminta
  salah: {kasus: barang, hapus: [isian.sppbj.jaminan_nilai], ubah: {alasan: {jaminan-pelaksanaan-tidak-diminta: Keadaan darurat}}}
  boleh: {kasus: konsultansi, karena: jasa konsultansi tidak memerlukan jaminan pelaksanaan}
- pemeriksaan: jaminan-pada-konsultansi
  salah: {kasus: konsultansi, ubah: {isian.sppbj.jaminan_nilai: 555000000, isian.sppbj.jaminan_hari: 104}}
  boleh: {kasus: barang, karena: barang di atas Rp200 juta memang memerlukannya}
- pemeriksaan: jaminan-lebih-pendek-dari-kontrak
  salah: {kasus: barang, ubah: {isian.sppbj.jaminan_hari: 60}}
  boleh: {kasus: barang, ubah: {isian.sppbj.jaminan_hari: 120}, karena: cadangan untuk pemeriksaan dan serah terima}
- pemeriksaan: gugur-karena-jaminan-penawaran
  salah: {kasus: barang, ubah: {'penyedia[4].penawaran.gugur': Jaminan penawaran tidak disampaikan}}
  boleh: {kasus: barang, ubah: {'penyedia[4].penawaran.gugur': Surat penawaran memuat syarat sendiri}, karena: penawaran bersyarat memang menggugurkan}
- pemeriksaan: sanggah-banding-bukan-konstruksi
  salah: {kasus: barang, ubah: {isian.jawaban-sanggah-banding: {nomor: 600/309/PPK-Dinkes/VIII/2020, tanggal: 2020-08-27}}}
  boleh: {kasus: barang, ubah: {paket.jenis: konstruksi, isian.jawaban-sanggah-banding: {nomor: 600/309/PPK-Dinkes/VIII/2020, tanggal: 2020-08-27}}, karena: pekerjaan konstruksi}
- pemeriksaan: jaminan-sanggah-banding-bukan-satu-persen
  salah: {kasus: barang, ubah: {paket.jenis: konstruksi, isian.jawaban-sanggah-banding: {jaminan_nilai: 2352000}}}
  boleh: {kasus: barang, ubah: {paket.jenis: konstruksi, isian.jawaban-sanggah-banding: {jaminan_nilai: 24000000}}, karena: jaminan boleh lebih besar}
- pemeriksaan: harga-tidak-wajar-belum-diklarifikasi
  salah: {kasus: barang, ubah: {'penyedia[2].penawaran.harga': 1800000000, 'penyedia[2].penawaran.harga_terkoreksi': 1800000000}}
  boleh: {kasus: barang, ubah: {'penyedia[2].penawaran.harga_terkoreksi': 1800000000, isian.ba-klarifikasi-negosiasi.klarifikasi: [{hal: Kewajaran harga, penjelasan: Harga khusus akhir model dari agen, kesimpulan: Harga wajar}]}, karena: kewajarannya sudah diteliti}
- pemeriksaan: jumlah-penawaran-tidak-cocok
  salah: {kasus: barang, ubah: {fakta.jumlah_penawaran: 5}}
  boleh: {kasus: barang, ubah: {fakta.jumlah_penawaran: 2, fakta.jumlah_penawaran_perpanjangan: 4}, karena: 'dua pada batas pertama, empat seluruhnya setelah perpanjangan'}
- pemeriksaan: jumlah-peserta-tidak-cocok
  salah: {kasus: konsultansi, ubah: {fakta.jumlah_peserta: 6}}
  boleh: {kasus: konsultansi, ubah: {fakta.jumlah_peserta: 2, fakta.jumlah_peserta_perpanjangan: 4}, karena: yang dihitung jumlah setelah perpanjangan}
- pemeriksaan: jumlah-berkurang-setelah-perpanjangan
  salah: {kasus: kuorum-gagal, ubah: {fakta.jumlah_penawaran_perpanjangan: 1}}
  boleh: {kasus: kuorum-gagal, karena: tidak ada penawaran baru}
- pemeriksaan: jumlah-berkurang-setelah-perpanjangan
  pokok: peserta-berkurang
  salah: {kasus: gagal-dua-peserta-setelah-perpanjangan, ubah: {fakta.jumlah_peserta_perpanjangan: 1}}
  boleh: {kasus: jawaban-tersisa-diperingatkan, karena: "kuorum sudah terpenuhi, jadi tidak ada perpanjangan"}
- pemeriksaan: gagal-sebelum-batas-akhir
  salah: {kasus: kuorum-gagal, ubah: {isian.ba-tender-gagal.tanggal: 2020-06-15}}
  boleh: {kasus: kuorum-gagal, ubah: {isian.ba-tender-gagal.tanggal: 2020-06-16, isian.jadwal: {}}, karena: pemasukan ditutup pagi hari itu}
- pemeriksaan: gagal-sebelum-batas-akhir
  pokok: gagal-sebelum-diumumkan
  salah: {kasus: kuorum-gagal, ubah: {isian.ba-tender-gagal.tanggal: 2020-05-29}}
  boleh: {kasus: barang, ubah: {isian.ba-tender-gagal: {tanggal: 2020-01-06, sebab: [{uraian: tidak ada penawaran}]}}, karena: yang gagal adalah tender sebelumnya}
- pemeriksaan: gagal-sebelum-batas-akhir
  pokok: gagal-sebelum-batas-yang-diumumkan
  salah: {kasus: kuorum-gagal, hapus: [isian.jadwal-pemilihan], ubah: {isian.ba-tender-gagal.tanggal: 2020-06-05}}
  boleh: {kasus: kuorum-gagal, hapus: [isian.jadwal-pemilihan], karena: sesudah batas yang diumumkan}
- pemeriksaan: gagal-sebelum-batas-akhir
  pokok: prakualifikasi-gagal-sebelum-ditutup
  salah: {kasus: gagal-dua-peserta-setelah-perpanjangan, ubah: {isian.pengumuman-prakualifikasi.unggah_selesai: 2020-04-14, isian.laporan-prakualifikasi-gagal.tanggal: 2020-04-13}}
  boleh: {kasus: gagal-dua-peserta-setelah-perpanjangan, ubah: {isian.pengumuman-prakualifikasi.unggah_selesai: 2020-04-14, isian.laporan-prakualifikasi-gagal.tanggal: 2020-04-17}, karena: sesudah ditutup}
- pemeriksaan: jumlah-lulus-tidak-cocok
  salah: {kasus: konsultansi, ubah: {fakta.jumlah_lulus: 4}}
  boleh: {kasus: konsultansi, hapus: ['penyedia[3].pembuktian'], karena: penyedia yang sudah terkualifikasi dalam SIKaP tidak perlu pembuktian}
- pemeriksaan: lulus-melebihi-peserta
  salah: {kasus: konsultansi, ubah: {fakta.jumlah_lulus: 5}}
  boleh: {kasus: konsultansi, ubah: {fakta.jumlah_peserta: 3}, karena: semua peserta boleh lulus}
- pemeriksaan: lulus-melebihi-peserta
  pokok: lulus-melebihi-peserta-perpanjangan
  salah: {kasus: konsultansi, ubah: {fakta.jumlah_peserta: 2, fakta.jumlah_peserta_perpanjangan: 4, fakta.jumlah_lulus: 5}}
  boleh: {kasus: konsultansi, ubah: {fakta.jumlah_peserta: 2, fakta.jumlah_peserta_perpanjangan: 4}, karena: pesertanya bertambah selama perpanjangan}
- pemeriksaan: penawar-tidak-lulus-kualifikasi
  salah: {kasus: konsultansi, ubah: {'penyedia[4].penawaran': {nomor: 9/CEK/VII/2020, tanggal: 2020-07-24, harga: 11000000000, peringkat: 4}}}
  boleh: {kasus: konsultansi, hapus: ['penyedia[3].penawaran'], karena: peserta yang lulus boleh tidak menawar}
- pemeriksaan: jumlah-dalam-kalimat-berbeda
  salah: {kasus: barang, ubah: {'isian.bahp.ringkasan[3].hasil': Lima penawaran dapat dibuka}}
  boleh: {kasus: barang, ubah: {'isian.bahp.ringkasan[3].hasil': Seluruh penawaran dapat dibuka}, karena: kalimat tanpa bilangan}
- pemeriksaan: peringkat-bukan-urutan-harga
  salah: {kasus: barang, ubah: {'penyedia[2].penawaran.peringkat': 2, 'penyedia[3].penawaran.peringkat': 1}}
  boleh: {kasus: barang, ubah: {'penyedia[1].penawaran.harga': 1900000000}, karena: penawaran yang gugur boleh lebih rendah daripada pemenang}
- pemeriksaan: peringkat-bukan-urutan-nilai-akhir
  salah: {kasus: konsultansi, ubah: {'penyedia[1].penawaran.peringkat': 2, 'penyedia[2].penawaran.peringkat': 1}}
  boleh: {kasus: konsultansi, ubah: {'penyedia[2].penawaran.harga': 9000000000}, karena: pada kualitas dan biaya yang termurah tidak selalu menang}
- pemeriksaan: peringkat-bukan-urutan-nilai-teknis
  salah: {kasus: konsultansi, ubah: {isian.penetapan-metode.metode_evaluasi: Kualitas, 'penyedia[2].penawaran.nilai_teknis': '91,00'}}
  boleh: {kasus: konsultansi, ubah: {'penyedia[2].penawaran.nilai_teknis': '89,00'}, karena: metodenya kualitas dan biaya; yang menentukan nilai akhir}
- pemeriksaan: peringkat-tanpa-nilai-teknis
  salah: {kasus: konsultansi, ubah: {'penyedia[2].penawaran.nilai_teknis': null}}
  boleh: {kasus: barang, ubah: {'penyedia[2].penawaran.nilai_teknis': null}, karena: harga terendah tidak menimbang nilai teknis}
- pemeriksaan: nilai-akhir-tidak-sesuai-rumus
  salah: {kasus: konsultansi, ubah: {'penyedia[2].penawaran.nilai_akhir': '88,27'}}
  boleh: {kasus: konsultansi, ubah: {'penyedia[1].penawaran.nilai_akhir': '90,30'}, karena: selisih pembulatan seperseratus}
- pemeriksaan: bobot-teknis-di-luar-ketentuan
  salah: {kasus: konsultansi, ubah: {isian.penetapan-metode.bobot_teknis: 85}}
  boleh: {kasus: konsultansi, ubah: {isian.penetapan-metode.metode_evaluasi: Kualitas, isian.penetapan-metode.bobot_teknis: 100}, karena: pada metode kualitas harga tidak dibobot}
- pemeriksaan: berperingkat-di-bawah-ambang
  salah: {kasus: konsultansi, ubah: {isian.penetapan-metode.ambang_teknis: 85}}
  boleh: {kasus: konsultansi, ubah: {isian.penetapan-metode.ambang_teknis: '81,75'}, karena: tepat pada ambangnya}
- pemeriksaan: peringkat-tidak-berurutan
  salah: {kasus: barang, ubah: {'penyedia[3].penawaran.peringkat': 3}}
  boleh: {kasus: barang, hapus: ['penyedia[3].penawaran.peringkat'], karena: hanya pemenang yang diperingkat; yang lain ditanyakan oleh lulus-tanpa-peringkat}
- pemeriksaan: tidak-dievaluasi-tetapi-menentukan
  salah: {kasus: kuorum-terpenuhi, ubah: {'penyedia[1].penawaran.dievaluasi': false}, hapus: ['penyedia[1].penawaran.memenuhi']}
  boleh: {kasus: kuorum-terpenuhi, ubah: {'penyedia[3].penawaran.dievaluasi': false}, hapus: ['penyedia[3].penawaran.memenuhi'], karena: harganya di atas harga pemenang}
- pemeriksaan: semua-penawaran-gugur
  salah: {kasus: pemenang-oleh-pokja, ubah: {'penyedia[1].penawaran.memenuhi': false, 'penyedia[2].penawaran.memenuhi': false}}
  boleh: {kasus: pemenang-oleh-pokja, ubah: {'penyedia[1].penawaran.memenuhi': false}, karena: satu penawaran masih lulus}
- pemeriksaan: lulus-tanpa-peringkat
  salah: {kasus: barang, hapus: ['penyedia[3].penawaran.peringkat'], ubah: {isian.penetapan-metode.metode_evaluasi: Sistem nilai}}
  boleh: {kasus: barang, hapus: ['penyedia[3].penawaran'], karena: peserta tanpa penawaran tidak diperingkat}
- pemeriksaan: gugur-tetapi-berperingkat
  salah: {kasus: barang, ubah: {'penyedia[1].penawaran.peringkat': 3}}
  boleh: {kasus: barang, ubah: {'penyedia[1].penawaran.tahap_gugur': kualifikasi}, karena: gugur pada tahap terakhir pun tanpa peringkat}
- pemeriksaan: harga-dibuka-sebelum-lulus-teknis
  salah: {kasus: konsultansi, ubah: {'penyedia[3].penawaran.gugur': Nilai teknis di bawah ambang batas, 'penyedia[3].penawaran.tahap_gugur': teknis}, hapus: ['penyedia[3].penawaran.peringkat']}
  boleh: {kasus: barang, karena: satu file; harga semua peserta memang terbuka bersama}
- pemeriksaan: harga-dibuka-sebelum-diumumkan
  salah: {kasus: barang, ubah: {isian.pengumuman-hasil-teknis: {tanggal: 2020-07-31}}}
  boleh: {kasus: barang, ubah: {isian.pengumuman-hasil-teknis: {tanggal: 2020-07-30}}, karena: dibuka pada hari pengumumannya}
- pemeriksaan: tidak-lulus-tanpa-alasan
  salah: {kasus: konsultansi, hapus: ['penyedia[4].kualifikasi.alasan']}
  boleh: {kasus: konsultansi, ubah: {'penyedia[1].kualifikasi.alasan': Nilai tertinggi}, karena: yang lulus boleh diberi catatan}
- pemeriksaan: hps-sebelum-persetujuan-rab
  salah: {kasus: barang, ubah: {isian.hps.tanggal: 2020-06-29}}
  boleh: {kasus: barang, ubah: {isian.hps.tanggal: 2020-06-30}, karena: hari yang sama}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: bundel-sebelum-hps
  salah: {kasus: barang, ubah: {'isian.dok-persiapan-pengadaan[1].tanggal': 2020-07-01}}
  boleh: {kasus: barang, karena: HPS dan bundelnya ditetapkan pada hari yang sama}
- pemeriksaan: pokja-ditetapkan-sebelum-permohonan
  salah: {kasus: barang, ubah: {isian.sk-pokja.tanggal: 2020-01-06}}
  boleh: {kasus: barang, ubah: {isian.sk-pokja.tanggal: 2020-07-08}, karena: ditetapkan pada hari permohonan}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: reviu-sebelum-pokja-ditetapkan
  salah: {kasus: barang, ubah: {isian.ba-reviu-dpp.tanggal: 2020-07-09}}
  boleh: {kasus: barang, ubah: {isian.ba-reviu-dpp.tanggal: 2020-07-10}, karena: mulai bekerja pada hari ditetapkan}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: metode-sebelum-reviu-selesai
  salah: {kasus: konsultansi, ubah: {isian.penetapan-metode.tanggal: 2020-06-15}}
  boleh: {kasus: konsultansi, ubah: {isian.penetapan-metode.tanggal: 2020-06-17}, karena: 'hari yang sama dengan reviu kedua, bukan reviu pertama'}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: pengumuman-sebelum-dokumen-pemilihan
  salah: {kasus: barang, ubah: {isian.dok-pemilihan.tanggal: 2020-07-22}}
  boleh: {kasus: konsultansi, ubah: {isian.dok-pemilihan.tanggal: 2020-07-13}, karena: dokumen pemilihan boleh ditetapkan sesudah pengumuman prakualifikasi}
- pemeriksaan: evaluasi-sebelum-pembukaan
  salah: {kasus: barang, ubah: {isian.ba-evaluasi.tanggal: 2020-07-29}}
  boleh: {kasus: barang, ubah: {isian.ba-evaluasi.tanggal: 2020-07-30}, karena: paket sederhana selesai dievaluasi pada hari pembukaan}
- pemeriksaan: pembukaan-sebelum-batas-akhir
  salah: {kasus: barang, ubah: {isian.ba-evaluasi.tanggal_pembukaan: 2020-07-28}}
  boleh: {kasus: barang, ubah: {isian.ba-evaluasi.tanggal_pembukaan: 2020-08-03}, karena: dibuka beberapa hari sesudahnya}
- pemeriksaan: perpanjangan-sudah-lewat
  salah: {kasus: kuorum-gagal, hapus: [fakta.jumlah_penawaran_perpanjangan, isian.ba-tender-gagal], ubah: {isian.ba-pembukaan-penawaran: {tanggal: 2020-06-19}}}
  boleh: {kasus: kuorum-gagal, hapus: [fakta.jumlah_penawaran_perpanjangan, isian.ba-tender-gagal], ubah: {isian.ba-pembukaan-penawaran: {tanggal: 2020-06-18}}, karena: perpanjangannya masih berjalan}
- pemeriksaan: batas-penawaran-tidak-terbaca
  salah: {kasus: barang, ubah: {'isian.adendum.perubahan_jadwal[1].menjadi': 32 Juli 2020}}
  boleh: {kasus: barang, ubah: {'isian.adendum.perubahan_jadwal[1].menjadi': 30/7/2020}, karena: ejaan lain dari hari yang sama}
- pemeriksaan: jadwal-baru-tidak-terbaca
  salah: {kasus: barang, ubah: {'isian.adendum.perubahan_jadwal[1].tahapan': Masa Sanggah, 'isian.adendum.perubahan_jadwal[1].menjadi': menyusul}}
  boleh: {kasus: barang, ubah: {'isian.adendum.perubahan_jadwal[1].tahapan': Masa Sanggah}, karena: tanggalnya terbaca}
- pemeriksaan: tahap-tidak-dikenali
  salah: {kasus: barang, ubah: {'isian.adendum.perubahan_jadwal[1].tahapan': Setor amplop}}
  boleh: {kasus: barang, ubah: {'isian.adendum.perubahan_jadwal[1].tahapan': Upload Dokumen Penawaran}, karena: nama tahap itu dalam SPSE}
- pemeriksaan: penawaran-setelah-batas-akhir
  salah: {kasus: barang, ubah: {'penyedia[3].penawaran.tanggal': 2020-08-03}}
  boleh: {kasus: barang, ubah: {'penyedia[3].penawaran.tanggal': 2020-07-30}, karena: 'melewati jadwal semula 28 Juli, tetapi batasnya diundurkan dengan adendum menjadi 30 Juli'}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: bahp-sebelum-evaluasi
  salah: {kasus: barang, ubah: {isian.bahp.tanggal: 2020-08-03}}
  boleh: {kasus: barang, ubah: {isian.bahp.tanggal: 2020-08-06}, karena: hari yang sama}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: penetapan-sebelum-evaluasi
  salah: {kasus: barang, ubah: {isian.ba-penetapan-pemenang.tanggal: 2020-08-04}}
  boleh: {kasus: barang, ubah: {isian.ba-penetapan-pemenang.tanggal: 2020-08-06}, karena: hari yang sama}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: pengumuman-sebelum-penetapan
  salah: {kasus: barang, ubah: {isian.pengumuman-pemenang.tanggal: 2020-08-06}}
  boleh: {kasus: barang, ubah: {isian.pengumuman-pemenang.tanggal: 2020-08-07}, karena: hari yang sama}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: pengumuman-kualifikasi-sebelum-penetapan
  salah: {kasus: konsultansi, ubah: {isian.pengumuman-kualifikasi.tanggal: 2020-07-08}}
  boleh: {kasus: konsultansi, ubah: {isian.pengumuman-kualifikasi.tanggal: 2020-07-09}, karena: hari yang sama}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: adendum-sebelum-persetujuan-ppk
  salah: {kasus: konsultansi, ubah: {isian.adendum.tanggal: 2020-07-20}}
  boleh: {kasus: barang, karena: perubahan hal lain tidak memerlukan persetujuan PPK}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: sppbj-sebelum-reviu-hasil
  salah: {kasus: barang, ubah: {isian.keputusan-reviu-hasil.tanggal: 2020-08-27}}
  boleh: {kasus: barang, ubah: {isian.sppbj.tanggal: 2020-08-25}, karena: hari yang sama}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: kontrak-sebelum-sppbj
  salah: {kasus: barang, ubah: {isian.kontrak.tanggal: 2020-08-25}}
  boleh: {kasus: barang, ubah: {isian.kontrak.tanggal: 2020-08-26}, karena: hari yang sama}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: perintah-kerja-sebelum-kontrak
  salah: {kasus: barang, ubah: {isian.spp.tanggal: 2020-09-01}}
  boleh: {kasus: barang, ubah: {isian.spp.tanggal: 2020-09-02}, karena: hari yang sama}
- pemeriksaan: mulai-kerja-sebelum-kontrak
  salah: {kasus: konsultansi, ubah: {isian.kontrak.mulai: 2020-08-24}}
  boleh: {kasus: konsultansi, ubah: {isian.kontrak.tanggal: 2020-09-01}, karena: mulai pada hari penandatanganan}
- pemeriksaan: pemeriksaan-sebelum-permohonan
  salah: {kasus: konsultansi, ubah: {isian.ba-pemeriksaan-hasil.permohonan_tanggal: 2020-12-01}}
  boleh: {kasus: konsultansi, ubah: {isian.ba-pemeriksaan-hasil.permohonan_tanggal: 2020-11-30}, karena: hari yang sama}
- pemeriksaan: batas-perbaikan-sebelum-pemeriksaan
  salah: {kasus: barang, ubah: {'isian.ba-pemeriksaan-hasil[1].batas_perbaikan': 2020-11-20}}
  boleh: {kasus: barang, ubah: {'isian.ba-pemeriksaan-hasil[1].batas_perbaikan': 2020-12-18}, karena: melewati masa kontrak; itu perkara denda}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: bast-sebelum-pemeriksaan
  salah: {kasus: barang, ubah: {isian.bast.tanggal: 2020-11-24}}
  boleh: {kasus: barang, ubah: {isian.bast.tanggal: 2020-12-01}, karena: hari yang sama}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: pemeriksaan-administratif-sebelum-bast
  salah: {kasus: barang, ubah: {isian.hasil-periksa-administratif.tanggal: 2020-12-03}}
  boleh: {kasus: barang, ubah: {isian.hasil-periksa-administratif.tanggal: 2020-12-04}, karena: hari yang sama}
- pemeriksaan: masa-sanggah-kurang
  salah: {kasus: barang, ubah: {isian.pengumuman-pemenang.sanggah_akhir: 2020-08-12}}
  boleh: {kasus: barang, ubah: {isian.pengumuman-pemenang.sanggah_akhir: 2020-08-24}, karena: masa yang lebih panjang}
- pemeriksaan: masa-sanggah-kualifikasi-kurang
  salah: {kasus: konsultansi, ubah: {isian.pengumuman-kualifikasi.sanggah_akhir: 2020-07-13}}
  boleh: {kasus: konsultansi, ubah: {isian.pengumuman-kualifikasi.sanggah_akhir: 2020-07-17}, karena: masa yang lebih panjang}
- pemeriksaan: masa-sanggah-berakhir-hari-libur
  salah: {kasus: barang, ubah: {isian.pengumuman-pemenang.sanggah_akhir: 2020-08-17}}
  boleh: {kasus: barang, ubah: {isian.pengumuman-pemenang.sanggah_mulai: 2020-08-15}, karena: mulai pada hari Sabtu tidak dilarang; hanya akhirnya}
- pemeriksaan: laporan-hasil-sebelum-sanggah-selesai
  salah: {kasus: konsultansi, ubah: {isian.laporan-hasil-pemilihan.tanggal: 2020-08-12}}
  boleh: {kasus: konsultansi, ubah: {isian.laporan-hasil-pemilihan.tanggal: 2020-08-13}, karena: pada hari terakhir sesudah jam kerja}
- pemeriksaan: sppbj-dalam-masa-sanggah
  salah: {kasus: barang, ubah: {isian.sppbj.tanggal: 2020-08-18}}
  boleh: {kasus: barang, ubah: {isian.sppbj.tanggal: 2020-08-19}, karena: sehari sesudahnya}
- pemeriksaan: sppbj-sebelum-jawaban-sanggah
  salah: {kasus: barang, ubah: {isian.jawaban-sanggah.tanggal: 2020-08-27}}
  boleh: {kasus: barang, hapus: [isian.jawaban-sanggah], karena: jawaban diberikan melalui SPSE dan hanya dicatat dalam laporan}
- pemeriksaan: jawaban-sanggah-terlambat
  salah: {kasus: barang, ubah: {isian.jawaban-sanggah.tanggal: 2020-08-31}}
  boleh: {kasus: barang, ubah: {isian.jawaban-sanggah.tanggal: 2020-08-24}, karena: 20 dan 21 Agustus 2020 hari libur}
- pemeriksaan: sanggah-di-luar-masa-sanggah
  salah: {kasus: barang, ubah: {isian.jawaban-sanggah.tanggal_sanggah: 2020-08-19}}
  boleh: {kasus: barang, ubah: {isian.jawaban-sanggah.tanggal_sanggah: 2020-08-10}, karena: pada hari pengumuman}
- pemeriksaan: penyanggah-bukan-penawar
  salah: {kasus: barang, ubah: {isian.jawaban-sanggah.penyanggah: CV Contoh Sembilan}}
  boleh: {kasus: barang, ubah: {isian.jawaban-sanggah.penyanggah: CV. CONTOH LIMA}, karena: peserta yang gugur berhak menyanggah; titik dan huruf besar tidak membedakan}
- pemeriksaan: ada-sanggah-tidak-cocok
  salah: {kasus: barang, ubah: {fakta.ada_sanggah: false}}
  boleh: {kasus: barang, hapus: [isian.jawaban-sanggah], karena: sanggahnya ada dalam laporan}
- pemeriksaan: kesimpulan-sanggah-tidak-cocok
  salah: {kasus: barang, ubah: {'isian.jawaban-sanggah.pokok_sanggah[1].benar': true}}
  boleh: {kasus: barang, ubah: {isian.jawaban-sanggah.pokok_sanggah: [{uraian: a, jawaban: b, benar: true}, {uraian: c, jawaban: d, benar: false}], isian.jawaban-sanggah.benar: true}, karena: satu pokok yang benar cukup}
- pemeriksaan: sanggah-benar-tetapi-sppbj-terbit
  salah: {kasus: barang, ubah: {isian.jawaban-sanggah.benar: true, 'isian.jawaban-sanggah.pokok_sanggah[1].benar': true}}
  boleh: {kasus: barang, ubah: {isian.jawaban-sanggah.benar: true, isian.ba-evaluasi: [{tanggal: 2020-08-06, tanggal_pembukaan: 2020-07-30}, {tanggal: 2020-08-24, tanggal_pembukaan: 2020-07-30}]}, karena: sudah dievaluasi ulang}
- pemeriksaan: sppbj-lebih-dari-lima-hari-kerja
  salah: {kasus: konsultansi, ubah: {isian.sppbj.tanggal: 2020-08-28}}
  boleh: {kasus: konsultansi, ubah: {isian.sppbj.tanggal: 2020-08-25}, karena: '11 hari kalender, tetapi tepat 5 hari kerja (17, 20, 21 Agustus libur)'}
- pemeriksaan: kontrak-lewat-batas-tanda-tangan
  salah: {kasus: barang, ubah: {isian.sppbj.batas_tanda_tangan: 2020-09-01}}
  boleh: {kasus: barang, ubah: {isian.sppbj.batas_tanda_tangan: 2020-09-02}, karena: tepat pada batasnya}
- pemeriksaan: kontrak-lebih-dari-empat-belas-hari-kerja
  salah: {kasus: barang, ubah: {isian.kontrak.tanggal: 2020-09-21}}
  boleh: {kasus: barang, ubah: {isian.kontrak.tanggal: 2020-09-15}, karena: '20 hari kalender, tetapi 14 hari kerja'}
- pemeriksaan: perintah-kerja-lebih-dari-empat-belas-hari
  salah: {kasus: konsultansi, ubah: {isian.spmk.tanggal: 2020-09-14}}
  boleh: {kasus: konsultansi, ubah: {isian.spmk.tanggal: 2020-09-11}, karena: tepat 14 hari}
- pemeriksaan: masa-kontrak-tidak-cocok
  salah: {kasus: barang, ubah: {isian.kontrak.selesai: 2020-10-03}}
  boleh: {kasus: barang, ubah: {isian.kontrak.selesai: 2020-12-02}, karena: sebagian kantor tidak menghitung hari pertama}
- pemeriksaan: kontrak-melewati-tahun-anggaran
  salah: {kasus: barang, ubah: {isian.kontrak.selesai: 2021-01-15, isian.kontrak.masa_hari: 135}}
  boleh: {kasus: barang, ubah: {isian.kontrak.selesai: 2020-12-31, isian.kontrak.masa_hari: 120}, karena: selesai pada hari terakhir tahun anggaran}
- pemeriksaan: terlambat-tanpa-denda
  salah: {kasus: konsultansi, ubah: {isian.ba-pemeriksaan-hasil.permohonan_tanggal: 2020-12-07, isian.ba-pemeriksaan-hasil.tanggal: 2020-12-08}}
  boleh: {kasus: konsultansi, karena: 'diperiksa sehari setelah masa kontrak, tetapi diajukan sebelumnya'}
- pemeriksaan: naskah-bertanggal-hari-libur
  salah: {kasus: barang, ubah: {isian.bahp.tanggal: 2020-08-09}}
  boleh: {kasus: barang, ubah: {isian.kontrak.selesai: 2020-11-29}, karena: masa kontrak boleh berakhir pada hari Minggu; yang diperiksa hanya tanggal naskah}
- pemeriksaan: jadwal-terbalik
  salah: {kasus: barang, ubah: {'isian.jadwal-pemilihan.tahapan[4].selesai': 2020-07-06}}
  boleh: {kasus: barang, karena: 'tahap yang mulai sebelum tahap terdahulu selesai, seperti pemasukan penawaran selama masa unduh, memang lazim'}
- pemeriksaan: jadwal-pengumuman-berbeda
  salah: {kasus: barang, ubah: {'isian.pengumuman-tender.jadwal[2].mulai': 2020-07-22, 'isian.pengumuman-tender.jadwal[2].selesai': 2020-07-22}}
  boleh: {kasus: barang, ubah: {'isian.pengumuman-tender.jadwal[1].selesai': 2020-07-28}, karena: tahap yang namanya berbeda tidak dibandingkan}
- pemeriksaan: penjelasan-tidak-menurut-jadwal
  salah: {kasus: barang, ubah: {isian.bapp.tanggal: 2020-07-24}}
  boleh: {kasus: barang, ubah: {'isian.jadwal-pemilihan.tahapan[2].selesai': 2020-07-24, isian.bapp.tanggal: 2020-07-24}, karena: penjelasan dua hari}
- pemeriksaan: pengumuman-tender-kurang-lama
  salah: {kasus: barang, ubah: {isian.pengumuman-tender.tanggal: 2020-07-27}}
  boleh: {kasus: konsultansi, karena: pada prakualifikasi ini undangan kepada yang lulus; waktunya lain}
- pemeriksaan: pengumuman-prakualifikasi-kurang-lama
  salah: {kasus: konsultansi, ubah: {isian.pengumuman-prakualifikasi.unduh_selesai: 2020-06-26}}
  boleh: {kasus: konsultansi, ubah: {isian.pengumuman-prakualifikasi.unduh_selesai: 2020-06-28}, karena: tepat 7 hari kalender meskipun berakhir hari Minggu}
- pemeriksaan: waktu-dokumen-kualifikasi-kurang
  salah: {kasus: konsultansi, ubah: {isian.pengumuman-prakualifikasi.unggah_selesai: 2020-07-01}}
  boleh: {kasus: konsultansi, ubah: {isian.pengumuman-prakualifikasi.unggah_selesai: 2020-07-06}, karena: lebih lama}
- pemeriksaan: penjelasan-terlalu-cepat
  salah: {kasus: barang, ubah: {isian.bapp.tanggal: 2020-07-22}}
  boleh: {kasus: barang, karena: tepat 3 hari}
- pemeriksaan: waktu-penawaran-setelah-penjelasan-kurang
  salah: {kasus: konsultansi, ubah: {isian.bapp.tanggal: 2020-07-22}}
  boleh: {kasus: barang, ubah: {isian.bapp.tanggal: 2020-07-27}, karena: 'sehari sebelum batas semula, tetapi batasnya diundurkan menjadi 30 Juli'}
- pemeriksaan: adendum-terlalu-dekat-batas-akhir
  salah: {kasus: konsultansi, ubah: {isian.adendum.tanggal: 2020-07-23}}
  boleh: {kasus: barang, ubah: {isian.adendum.tanggal: 2020-07-27}, karena: adendum itu sendiri mengundurkan batasnya}
- pemeriksaan: hps-kedaluwarsa
  salah: {kasus: barang, ubah: {isian.hps.tanggal: 2020-06-15}}
  boleh: {kasus: barang, ubah: {isian.hps.tanggal: 2020-06-22}, karena: '38 hari kalender, tetapi tepat 28 hari kerja'}
- pemeriksaan: negosiasi-konsultansi-sebelum-sanggah-selesai
  salah: {kasus: konsultansi}
  boleh: {kasus: barang, karena: pada tender barang klarifikasi mendahului penetapan}
- pemeriksaan: pokja-tidak-gasal
  salah: {kasus: barang, hapus: ['pejabat.pokja[3]']}
  boleh: {kasus: barang, ubah: {'pejabat.pokja[4]': {nama: A, nip: '000000000000000124'}, 'pejabat.pokja[5]': {nama: B, nip: '000000000000000125'}}, karena: lima orang untuk paket yang kompleks}
- pemeriksaan: ppk-merangkap-pejabat-pengadaan
  salah: {kasus: surat-perintah-kerja, ubah: {pejabat.pejabat_pengadaan: {nama: Nama PPK Contoh, nip: '000000000000000102'}}}
  boleh: {kasus: surat-perintah-kerja, karena: dua orang yang berbeda}
- pemeriksaan: ppk-anggota-pokja
  salah: {kasus: barang, ubah: {'pejabat.pokja[2].nama': Nama PPK Contoh, 'pejabat.pokja[2].nip': '000000000000000102'}}
  boleh: {kasus: barang, karena: PPK juga pejabat penandatangan kontrak; itu memang orang yang sama}
- pemeriksaan: ppk-anggota-pokja
  pokok: pa-anggota-pokja
  salah: {kasus: barang, ubah: {'pejabat.pokja[1].nama': Nama PA Contoh, 'pejabat.pokja[1].nip': '000000000000000101'}}
  boleh: {kasus: barang, ubah: {pejabat.ppk.nama: Nama PA Contoh, pejabat.ppk.nip: '000000000000000101'}, karena: PA/KPA boleh merangkap PPK}
- pemeriksaan: pemeriksa-hasil-merangkap
  salah: {kasus: barang, ubah: {pejabat.pjphp_pphp.nama: Nama PPK Contoh, pejabat.pjphp_pphp.nip: '000000000000000102'}}
  boleh: {kasus: barang, karena: pemeriksa dari perangkat daerah yang sama dengan PPK}
- pemeriksaan: pemeriksa-hasil-bukan-panitia
  salah: {kasus: barang, ubah: {pejabat.pjphp_pphp.jabatan: Pejabat Pemeriksa Hasil Pekerjaan}}
  boleh: {kasus: barang, ubah: {pejabat.pjphp_pphp.jabatan: Pejabat Pemeriksa Hasil Pekerjaan, isian.kontrak.nilai: 190000000}, karena: di bawah Rp200 juta cukup seorang pejabat}
- pemeriksaan: pendamping-hps-anggota-pokja
  salah: {kasus: konsultansi, ubah: {'isian.surat-tugas-pendampingan.petugas[1].nama': Nama Anggota Pokja Contoh, 'isian.surat-tugas-pendampingan.petugas[1].nip': '000000000000000113'}}
  boleh: {kasus: konsultansi, karena: pendamping dan Pokja sama-sama dari UKPBJ tetapi orang lain}
- pemeriksaan: satu-nip-dua-nama
  salah: {kasus: barang, ubah: {'pejabat.pokja[3].nip': '000000000000000122'}}
  boleh: {kasus: barang, ubah: {pejabat.pejabat_penandatangan_kontrak.nama: 'Nama PPK Contoh, S.E., M.M.'}, karena: gelar tidak membedakan orang}
- pemeriksaan: penanda-tangan-kontrak-bukan-pa-kpa-ppk
  salah: {kasus: barang, ubah: {pejabat.pejabat_penandatangan_kontrak.nama: Nama Sekretaris Dinas, pejabat.pejabat_penandatangan_kontrak.nip: 000000000000000109}}
  boleh: {kasus: barang, ubah: {pejabat.pejabat_penandatangan_kontrak.nama: Nama PA Contoh, pejabat.pejabat_penandatangan_kontrak.nip: '000000000000000101'}, karena: PA berwenang menandatangani}
- pemeriksaan: dua-penawar-satu-wakil
  salah: {kasus: barang, ubah: {'penyedia[3].wakil.nama': Nama Wakil Enam}}
  boleh: {kasus: konsultansi, ubah: {'penyedia[4].wakil.nama': Nama Wakil Satu}, karena: tidak lulus kualifikasi dan tidak menawar}
- pemeriksaan: dua-penawar-satu-npwp
  salah: {kasus: barang, ubah: {'penyedia[3].npwp': 0006667778735000}}
  boleh: {kasus: barang, ubah: {'penyedia[3].npwp': 0007778889735000}, karena: bentuk 16 angka dari NPWP-nya sendiri}
- pemeriksaan: penyedia-tercatat-dua-kali
  salah: {kasus: konsultansi, ubah: {'penyedia[1].npwp': 00.666.777.8-735.000, 'penyedia[4].npwp': 0006667778735000}}
  boleh: {kasus: barang, ubah: {'penyedia[3].npwp': 0006667778735000}, karena: dua penawar yang ber-NPWP sama mempunyai pemeriksaan sendiri}
- pemeriksaan: dua-penawar-satu-alamat
  salah: {kasus: barang, ubah: {'penyedia[3].alamat': 'Jalan Contoh Nomor 16, Banjarmasin'}}
  boleh: {kasus: barang, ubah: {'penyedia[3].alamat': 'Jalan Contoh Nomor 16A, Banjarmasin'}, karena: tetangga}
- pemeriksaan: pejabat-menjadi-wakil-penyedia
  salah: {kasus: barang, ubah: {'penyedia[3].wakil.nama': 'Nama Anggota Pokja Dua, S.T.'}}
  boleh: {kasus: barang, ubah: {'penyedia[3].wakil.nama': Nama Anggota Keluarga}, karena: nama yang mirip bukan nama yang sama}
- pemeriksaan: pemenang-dalam-daftar-hitam
  salah: {kasus: barang, ubah: {daftar_hitam: [{npwp: 006667778735000, nama: PT Contoh Enam, mulai: 2020-08-27, selesai: 2021-08-26}]}}
  boleh: {kasus: barang, ubah: {daftar_hitam: [{npwp: 006667778735000, nama: PT Contoh Enam, mulai: 2019-08-06, selesai: 2020-08-06}]}, karena: sanksi berakhir sehari sebelum penetapan}
- pemeriksaan: peserta-dalam-daftar-hitam-tidak-gugur
  salah: {kasus: barang, ubah: {daftar_hitam: [{npwp: 00.777.888.9-735.000, nama: PT Contoh Tujuh, mulai: 2020-01-01, selesai: 2021-01-01}]}}
  boleh: {kasus: barang, ubah: {daftar_hitam: [{npwp: 00.555.666.7-735.000, nama: CV Contoh Lima, mulai: 2020-01-01, selesai: 2021-01-01}]}, karena: sudah gugur}
- pemeriksaan: pengadaan-langsung-di-atas-batas
  salah: {kasus: barang, ubah: {paket.metode_pemilihan: Pengadaan Langsung}}
  boleh: {kasus: barang, ubah: {paket.metode_pemilihan: Pengadaan Langsung, paket.pagu: 210000000, paket.hps: 199500000}, karena: pagu di atas Rp200 juta tetapi HPS tidak}
- pemeriksaan: metode-bukan-untuk-jenis-ini
  salah: {kasus: konsultansi, ubah: {paket.metode_pemilihan: 'Tender, prakualifikasi, kualitas dan biaya'}}
  boleh: {kasus: konsultansi, ubah: {paket.metode_pemilihan: Penunjukan Langsung}, karena: penunjukan langsung berlaku bagi semua jenis}
- pemeriksaan: metode-lain-dari-yang-dijalani
  salah: {kasus: konsultansi, ubah: {paket.metode_pemilihan: Penunjukan Langsung}}
  boleh: {kasus: konsultansi, ubah: {paket.metode: seleksi}, karena: keduanya menyebut seleksi}
- pemeriksaan: metode-evaluasi-bukan-untuk-jenis-ini
  salah: {kasus: konsultansi, ubah: {isian.penetapan-metode.metode_evaluasi: Harga terendah}}
  boleh: {kasus: barang, ubah: {isian.penetapan-metode.metode_evaluasi: Harga terendah dengan ambang batas}, karena: bentuk harga terendah yang sah}
- pemeriksaan: metode-penyampaian-tidak-cocok
  salah: {kasus: konsultansi, ubah: {isian.penetapan-metode.metode_penyampaian: Satu file}}
  boleh: {kasus: barang, ubah: {isian.penetapan-metode.metode_penyampaian: Dua file, isian.penetapan-metode.metode_evaluasi: Harga terendah dengan ambang batas}, karena: harga terendah dengan ambang batas memakai dua file}
- pemeriksaan: metode-paket-tidak-cocok-dengan-penetapan
  salah: {kasus: barang, ubah: {paket.metode_pemilihan: 'Tender, prakualifikasi, harga terendah'}}
  boleh: {kasus: barang, ubah: {paket.metode_pemilihan: Tender}, karena: sebutan pendek tidak bertentangan}
- pemeriksaan: konsultansi-pascakualifikasi
  salah: {kasus: konsultansi, ubah: {fakta.metode_kualifikasi: pascakualifikasi}}
  boleh: {kasus: barang, karena: barang yang tidak kompleks memang pascakualifikasi}
- pemeriksaan: katalog-belum-ditimbang
  salah: {kasus: barang, ubah: {tanggal: 2026-01-05}}
  boleh: {kasus: barang, karena: kasus tahun 2020; kewajiban ini berlaku sejak 30 April 2025}
- pemeriksaan: tahun-anggaran-berbeda
  salah: {kasus: barang, ubah: {paket.tahun_anggaran: 2021}}
  boleh: {kasus: barang, ubah: {paket.sumber_dana: APBD Kabupaten Balangan}, karena: tanpa menyebut tahun}
- pemeriksaan: sumber-dana-tahun-lain
  salah: {kasus: barang, ubah: {paket.sumber_dana: BOK 2019}}
  boleh: {kasus: barang, ubah: {paket.sumber_dana: "BOK 2020, Perda 5 Tahun 2019"}, karena: tahun sebuah peraturan bukan tahun dananya}
- pemeriksaan: nomor-ganda
  salah: {kasus: barang, ubah: {isian.sppbj.nomor: 600/305/PPK-Dinkes/VIII/2020}}
  boleh: {kasus: barang, karena: 027/93/BAHP/… dan 027/93/BA-PENETAPAN/… berbeda; kantor menomori per jenis naskah}
- pemeriksaan: nomor-bukan-bulan-tanggalnya
  salah: {kasus: barang, ubah: {isian.bast.nomor: 600/406/PPK-Dinkes/XI/2020}}
  boleh: {kasus: barang, ubah: {isian.bast.nomor: BAST-406}, karena: kantor dengan pola nomor lain}
- pemeriksaan: nomor-urut-mundur
  salah: {kasus: barang, ubah: {isian.sppbj.nomor: 600/204/PPK-Dinkes/VIII/2020}}
  boleh: {kasus: barang, ubah: {isian.spp.nomor: 600/313/PPK-Dinkes/IX/2020, isian.kontrak.nomor: 600/314/KONTRAK/PPK-Dinkes/IX/2020, isian.spp.tanggal: 2020-09-02}, karena: urutan pada hari yang sama bebas}
- pemeriksaan: rujukan-hps-dalam-bundel-berbeda
  salah: {kasus: barang, ubah: {'isian.dok-persiapan-pengadaan[2].isi_bundel[2].nomor': 600/288/PPK-Dinkes/VII/2020}}
  boleh: {kasus: barang, ubah: {'isian.dok-persiapan-pengadaan[2].isi_bundel[1].nomor': 600/226/PPK-Dinkes/VII/2020}, karena: spesifikasi teknis bukan naskah program; tidak dapat dibandingkan}
- pemeriksaan: rujukan-rancangan-dalam-bundel-berbeda
  salah: {kasus: barang, ubah: {isian.rancangan-kontrak: {nomor: RK-1, tanggal: 2020-07-06}, 'isian.dok-persiapan-pengadaan[2].isi_bundel[3].nomor': RK-1}}
  boleh: {kasus: barang, ubah: {isian.rancangan-kontrak: {nomor: RK-1, tanggal: 2020-07-06}}, karena: daftar isinya menyebut rancangan lain}
- pemeriksaan: surat-keputusan-berbeda-dengan-jawaban
  salah: {kasus: naskah-perubahan-disetujui-ppk, ubah: {isian.keputusan-ppk-perubahan.putusan: penolakan}}
  boleh: {kasus: naskah-perubahan-ditolak-ppk, ubah: {isian.keputusan-ppk-perubahan.putusan: penolakan}, karena: usulannya memang ditolak}
- pemeriksaan: perbaikan-belum-semua-dijawab
  salah: {kasus: naskah-anggaran-dan-perbaikan-administrasi, hapus: ['isian.perbaikan-administrasi.perbaikan[2]']}
  boleh: {kasus: naskah-anggaran-dan-perbaikan-administrasi, karena: kedua perintah dijawab}
- pemeriksaan: perintah-kepada-diri-sendiri
  salah:
    kasus: naskah-anggaran-dan-perbaikan-administrasi
    ubah: {pejabat.pejabat_penandatangan_kontrak: {nama: Nama PA Contoh, nip: '000000000000000101'}}
  boleh: {kasus: naskah-anggaran-dan-perbaikan-administrasi, karena: PA memerintah PPK}
- pemeriksaan: penolakan-dirujuk-sebagai-persetujuan
  salah: {kasus: naskah-spek-dan-rancangan-kontrak, ubah: {isian.persetujuan-spek-rab: {nomor: 440/1/2020, tanggal: 2020-04-22}}}
  boleh:
    kasus: naskah-spek-dan-rancangan-kontrak
    ubah: {isian.persetujuan-spek-rab: {nomor: 440/2/2020, tanggal: 2020-04-28}}
    karena: hanya persetujuannya yang diketik
- pemeriksaan: rujukan-pemeriksaan-terdahulu-berbeda
  salah: {kasus: barang, ubah: {'isian.ba-pemeriksaan-hasil[2].pemeriksaan_terdahulu': 600/389/PPK-Dinkes/XI/2020 tanggal 23 November 2020}}
  boleh: {kasus: barang, ubah: {'isian.ba-pemeriksaan-hasil[2].pemeriksaan_terdahulu': Nomor 600/399/PPK-Dinkes/XI/2020 tgl. 23-11-2020}, karena: cara menulis yang lain}
- pemeriksaan: hasil-pemeriksaan-tidak-cocok
  salah: {kasus: barang, ubah: {'isian.ba-pemeriksaan-hasil[2].hasil_periksa[2].sesuai': false}}
  boleh: {kasus: barang, karena: pemeriksaan pertama tidak sesuai karena satu dari dua butir; yang kedua sesuai}
- pemeriksaan: volume-kurang-tetapi-sesuai
  salah: {kasus: barang, ubah: {'isian.ba-pemeriksaan-hasil[2].hasil_periksa[1].volume_diterima': 2 unit}}
  boleh: {kasus: konsultansi, ubah: {'isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima': masing-masing 7 eksemplar}, karena: lebih banyak daripada kontrak}
- pemeriksaan: volume-diterima-tak-terhitung
  salah: {kasus: barang, ubah: {'isian.ba-pemeriksaan-hasil[2].hasil_periksa[1].volume_diterima': dua unit}}
  boleh: {kasus: konsultansi, ubah: {'isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima': masing-masing 7 eksemplar}, karena: angkanya satu}
- pemeriksaan: daftar-harga-kosong
  salah: {kasus: barang, ubah: {isian.hps.rincian: []}}
  boleh: {kasus: barang, hapus: [isian.hps.rincian], karena: rincian yang belum diisi ditanyakan naskahnya}
- pemeriksaan: setoran-tanpa-tagihan
  salah: {kasus: spk-lengkap-barang, ubah: {isian.kontrak.disetor: 1230000}}
  boleh: {kasus: spk-lengkap-barang, ubah: {isian.kontrak.disetor: 0}, karena: tidak ada yang disetor}
- pemeriksaan: cacat-tetapi-sesuai
  salah: {kasus: konsultansi, ubah: {'isian.ba-pemeriksaan-hasil.hasil_periksa[1].cacat': Halaman 12 sampai 20 hilang}}
  boleh: {kasus: konsultansi, ubah: {'isian.ba-pemeriksaan-hasil.hasil_periksa[1].mutu': Isi sesuai; sampul diganti warna lain}, karena: catatan mutu bukan cacat}
- pemeriksaan: volume-serah-terima-berbeda
  salah: {kasus: konsultansi, ubah: {'isian.bast.hasil_pekerjaan[1].volume': masing-masing 6 eksemplar}}
  boleh: {kasus: konsultansi, ubah: {'isian.bast.hasil_pekerjaan[2].uraian': Gambar dan RAB, 'isian.bast.hasil_pekerjaan[2].volume': 2 jilid}, karena: uraian yang berbeda tidak dibandingkan}
- pemeriksaan: hasil-reviu-dokumen-tidak-cocok
  salah: {kasus: barang, ubah: {'isian.ba-reviu-dpp.butir_reviu[2].sesuai': false}}
  boleh: {kasus: barang, ubah: {'isian.ba-reviu-dpp.butir_reviu[2].catatan': Sumber harga ditambah satu}, karena: sesuai dengan catatan}
- pemeriksaan: hasil-reviu-pemilihan-tidak-cocok
  salah: {kasus: barang, ubah: {'isian.keputusan-reviu-hasil.butir_reviu[3].sesuai': false}}
  boleh: {kasus: barang, ubah: {'isian.keputusan-reviu-hasil.butir_reviu[3].catatan': 'Harga 97,6% dari HPS'}, karena: catatan saja}
- pemeriksaan: hasil-administratif-tidak-cocok
  salah: {kasus: barang, ubah: {'isian.hasil-periksa-administratif.dokumen_diperiksa[4].ada': false}}
  boleh: {kasus: barang, ubah: {'isian.hasil-periksa-administratif.dokumen_diperiksa[4].catatan': Salinan jaminan dilegalisasi}, karena: catatan saja}
- pemeriksaan: kesimpulan-tidak-didukung-rincian
  salah: {kasus: akun-auditor-dengan-surat-lengkap, ubah: {fakta.berkas_lengkap: false}}
  boleh: {kasus: akun-auditor-dengan-surat-lengkap, ubah: {fakta.berkas_lengkap: false, isian.checklist-berkas-auditor.formulir.ada: false}, karena: formulirnya memang tidak ada}
- pemeriksaan: hasil-pemilihan-dibantah-naskah-lain
  salah: {kasus: barang, ubah: {isian.ba-tender-gagal: {tanggal: 2020-12-01, sebab: [{uraian: pemenang mengundurkan diri}]}}}
  boleh: {kasus: barang, ubah: {isian.ba-tender-gagal: {tanggal: 2020-01-06, sebab: [{uraian: tidak ada penawaran}]}}, karena: yang gagal adalah tender sebelumnya}
- pemeriksaan: reviu-tidak-sesuai-tanpa-rekomendasi
  salah: {kasus: barang, hapus: ['isian.laporan-reviu-spek-rab.butir_reviu[2].rekomendasi']}
  boleh: {kasus: barang, karena: tidak sesuai dengan rekomendasi perbaikan}
- pemeriksaan: adendum-berbeda-dari-usulan
  salah: {kasus: konsultansi, ubah: {'isian.adendum.perubahan[1].menjadi': Ahli struktur 4 orang bulan}}
  boleh: {kasus: konsultansi, hapus: ['isian.adendum.perubahan[2]'], karena: PPK menyetujui sebagian}
- pemeriksaan: nilai-kinerja-salah-hitung
  salah: {kasus: barang, ubah: {'isian.penilaian-kinerja-penyedia.aspek[1].bobot': 40}}
  boleh: {kasus: barang, ubah: {isian.penilaian-kinerja-penyedia.nilai_kinerja: '2,7'}, karena: cara menulis bilangan}
- pemeriksaan: kategori-kinerja-bukan-menurut-nilai
  salah: {kasus: barang, ubah: {isian.penilaian-kinerja-penyedia.kategori: Sangat Baik}}
  boleh: {kasus: barang, karena: '2,70 termasuk Baik, bukan Sangat Baik'}
- pemeriksaan: rekap-paket-di-atas-hps
  salah: {kasus: barang, ubah: {isian.laporan-pelaksanaan-pemilihan: {daftar_paket: [{nama: Paket A, jenis: Barang, pagu: 100, hps: 90, hasil: 95}]}}}
  boleh: {kasus: barang, ubah: {isian.laporan-pelaksanaan-pemilihan: {daftar_paket: [{nama: Paket A, jenis: Jasa Konsultansi, pagu: 100, hps: 90, hasil: 95}]}}, karena: hasil jasa konsultansi boleh di atas HPS sepanjang tidak melebihi pagu}

# ======== yang ditambahkan pada pemeriksaan kantor
- pemeriksaan: rab-jauh-di-bawah-hps
  salah: {kasus: barang, ubah: {isian.laporan-reviu-spek-rab.nilai_rab: 237000000}}
  boleh: {kasus: barang, ubah: {isian.laporan-reviu-spek-rab.nilai_rab: 1900000000}, karena: harga pasar naik sesudah RAB}
- pemeriksaan: koreksi-aritmatik-besar
  salah: {kasus: barang, ubah: {'penyedia[2].penawaran.harga': 229000000}}
  boleh: {kasus: barang, ubah: {'penyedia[2].penawaran.harga': 2000000000}, karena: koreksi aritmatik boleh menaikkan harga}
- pemeriksaan: jaminan-pelaksanaan-lebih
  salah: {kasus: barang, ubah: {isian.sppbj.jaminan_nilai: 1147500000}}
  boleh: {kasus: barang, ubah: {isian.sppbj.jaminan_nilai: 117600000}, karena: 5% HPS}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: spek-ditolak-tetapi-hps-ditetapkan
  salah: {kasus: barang, ubah: {fakta.spek_rab_disetujui: false}}
  boleh: {kasus: barang, ubah: {fakta.spek_rab_disetujui: [false, true]}, karena: ditolak lalu disetujui}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: bundel-sebelum-isinya
  salah: {kasus: barang, ubah: {'isian.dok-persiapan-pengadaan[1].isi_bundel[1].tanggal': 2020-07-22}}
  boleh: {kasus: barang, ubah: {'isian.dok-persiapan-pengadaan[1].isi_bundel[1].tanggal': 2020-06-22}, karena: isinya boleh lebih dahulu}
- pemeriksaan: hps-sebelum-persetujuan-rab
  pokok: spk-sebelum-sppbj
  salah: {kasus: surat-perintah-kerja, ubah: {isian.spk.tanggal: 2020-07-14}}
  boleh: {kasus: surat-perintah-kerja, ubah: {isian.spk.tanggal: 2020-07-15}, karena: hari yang sama}
- pemeriksaan: penawaran-sebelum-pengumuman
  salah: {kasus: barang, ubah: {'penyedia[3].penawaran.tanggal': 2019-07-30}}
  boleh: {kasus: barang, ubah: {'penyedia[3].penawaran.tanggal': 2020-07-20}, karena: pada hari pengumuman}
- pemeriksaan: serah-terima-diajukan-sebelum-kontrak
  salah: {kasus: barang, ubah: {'isian.ba-pemeriksaan-hasil[1].permohonan_tanggal': 2019-11-20}}
  boleh: {kasus: barang, ubah: {'isian.ba-pemeriksaan-hasil[1].permohonan_tanggal': 2020-09-02}, karena: barang sudah tersedia ketika kontrak ditandatangani}
- pemeriksaan: batas-waktu-sebelum-naskahnya
  salah: {kasus: barang, ubah: {isian.pengumuman-pemenang.sanggah_mulai: 2020-07-11}}
  boleh: {kasus: barang, ubah: {isian.pengumuman-pemenang.sanggah_mulai: 2020-08-10}, karena: masa sanggah mulai pada hari pengumuman}
- pemeriksaan: batas-waktu-sebelum-naskahnya
  pokok: kahar-berakhir-sebelum-mulai
  salah: {kasus: jalan, ubah: {isian.ba-keadaan-kahar.berakhir: 2020-08-08}}
  boleh: {kasus: jalan, ubah: {isian.ba-keadaan-kahar.berakhir: 2020-08-18}, karena: berlangsung satu hari}
- pemeriksaan: hasil-sanggah-tidak-cocok
  salah: {kasus: barang, ubah: {fakta.sanggah_diterima: true}}
  boleh: {kasus: barang, hapus: [isian.jawaban-sanggah], karena: surat jawabannya belum dibuat}
- pemeriksaan: jadwal-tidak-berurutan
  salah: {kasus: barang, ubah: {'isian.jadwal-pemilihan.tahapan[6].mulai': 2020-07-10}}
  boleh: {kasus: barang, ubah: {'isian.jadwal-pemilihan.tahapan[6].mulai': 2020-08-07}, karena: dua tahap pada satu hari}
- pemeriksaan: masa-kontrak-tidak-cocok
  pokok: kontrak-selesai-sebelum-mulai
  salah: {kasus: barang, ubah: {isian.kontrak.selesai: 2020-08-01}}
  boleh: {kasus: barang, ubah: {isian.kontrak.selesai: 2020-09-03, isian.kontrak.masa_hari: 1}, karena: kontrak satu hari}
- pemeriksaan: kontrak-tanpa-anggaran
  salah: {kasus: barang, ubah: {fakta.anggaran_tersedia: false}}
  boleh: {kasus: barang, ubah: {fakta.anggaran_tersedia: false}, hapus: [isian.kontrak], karena: pengadaannya dibatalkan}
- pemeriksaan: adendum-yang-ditolak-ppk
  salah: {kasus: konsultansi, ubah: {fakta.ppk_setuju_perubahan: false}}
  boleh: {kasus: konsultansi, ubah: {fakta.ppk_setuju_perubahan: false, fakta.perubahan_dokumen: [hps, lainnya]}, karena: perubahan lain tidak memerlukan persetujuan PPK}
- pemeriksaan: spk-di-atas-batas
  salah: {kasus: surat-perintah-kerja, ubah: {isian.kontrak.nilai: 248500000}}
  boleh: {kasus: surat-perintah-kerja, ubah: {isian.kontrak.nilai: 200000000}, karena: tepat pada batasnya}
- pemeriksaan: kontrak-bukan-bentuk-rancangan
  salah: {kasus: naskah-anggaran-dan-perbaikan-administrasi, ubah: {isian.rancangan-kontrak.bentuk: surat perintah kerja}}
  boleh: {kasus: naskah-anggaran-dan-perbaikan-administrasi, ubah: {isian.rancangan-kontrak.bentuk: surat perjanjian}, karena: bentuknya sama}
- pemeriksaan: syarat-khusus-tidak-tercetak
  salah: {kasus: spk-lengkap-barang, ubah: {isian.kontrak.sskk.perselisihan: Arbitrase}}
  boleh: {kasus: jalan, ubah: {isian.kontrak.sskk.perselisihan: Arbitrase}, karena: surat perjanjian mencetaknya}
- pemeriksaan: termin-bukan-seratus-persen
  salah: {kasus: jalan, ubah: {'isian.kontrak.termin[2].persen': 40}}
  boleh: {kasus: jalan, ubah: {'isian.kontrak.termin[1].persen': "33,33", 'isian.kontrak.termin[2].persen': "66,67"}, karena: persen boleh pecahan}
- pemeriksaan: jaminan-berakhir-sebelum-kontrak
  salah: {kasus: jalan, ubah: {'isian.kontrak.jaminan[1].selesai': 2020-08-21}}
  boleh: {kasus: jalan, ubah: {'isian.kontrak.jaminan[1].selesai': 2020-10-07}, karena: sampai hari terakhir kontrak}
- pemeriksaan: nilai-jaminan-kurang
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.kontrak.jaminan[2].nilai': 7920000}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.kontrak.jaminan[2].nilai': 80000000}, karena: penerbit membulatkan ke atas}
- pemeriksaan: jaminan-tidak-benar
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[1].jawaban_penerbit': tidak benar}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2].jawaban_penerbit': tidak benar, 'isian.surat-jaminan[2].nomor_jaminan': JUM-LAMA}, karena: jaminan uang muka diganti sebelum uang muka dibayar}
- pemeriksaan: jaminan-tidak-benar
  pokok: uang-muka-dengan-jaminan-tidak-benar
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2].jawaban_penerbit': tidak benar}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2].jawaban_penerbit': tidak benar}, hapus: [isian.ba-uang-muka], karena: uang muka tidak dibayar}
- pemeriksaan: sanksi-sesudah-pengecekan
  salah:
    kasus: daftar-hitam-bersih
    ubah: {daftar_hitam: [{nama: CV Contoh Sembilan, npwp: 00.999.111.2-735.000, mulai: 2020-09-28, selesai: 2021-09-27}], isian.tanda-terima-berkas.tanggal: 2020-09-28}
  boleh:
    kasus: daftar-hitam-bersih
    ubah: {daftar_hitam: [{nama: CV Contoh Sembilan, npwp: 00.999.111.2-735.000, mulai: 2020-09-29, selesai: 2021-09-27}], isian.tanda-terima-berkas.tanggal: 2020-09-28}
    karena: sanksinya mulai sesudah pendaftaran selesai
- pemeriksaan: pengecekan-mendahului-daftar
  salah: {kasus: daftar-hitam-bersih, ubah: {isian.hasil-daftar-hitam.tanggal: 2020-09-21, sumber_daftar_hitam: {tanggal: 2020-09-22}}}
  boleh:
    kasus: daftar-hitam-bersih
    ubah: {isian.hasil-daftar-hitam.tanggal: 2020-09-21, sumber_daftar_hitam: {tanggal: 2020-09-21}}
    karena: daftarnya diunduh pada hari pengecekan
- pemeriksaan: pendaftaran-auditor-tidak-runtut
  salah: {kasus: audit-30-hari, ubah: {isian.checklist-berkas-auditor.tanggal: 2020-09-15}}
  boleh: {kasus: audit-30-hari, ubah: {isian.checklist-berkas-auditor.tanggal: 2020-09-14}, karena: akun boleh dibuat pada hari pemeriksaannya}
- pemeriksaan: diterima-sesudah-gagal
  salah: {kasus: kontrak-diputus, ubah: {fakta.hasil_sesuai: true, isian.bast: {tanggal: 2020-12-21}}}
  boleh: {kasus: kontrak-diputus, ubah: {fakta.hasil_sesuai: true, isian.bast: {tanggal: 2020-08-03}}, karena: diputus dalam masa pemeliharaan}
- pemeriksaan: hasil-peserta-bertentangan
  salah: {kasus: konsultansi, ubah: {'penyedia[1].kualifikasi.lulus': false}}
  boleh: {kasus: barang, ubah: {'penyedia[2].kualifikasi.lulus': true, 'penyedia[2].pembuktian.sesuai': false}, karena: yang lulus evaluasi dapat gugur dalam pembuktian}
- pemeriksaan: koreksi-aritmatik-pada-lumsum
  salah: {kasus: barang, ubah: {isian.kontrak.jenis: lumsum}}
  boleh: {kasus: barang, ubah: {isian.kontrak.jenis: lumsum, 'penyedia[2].penawaran.harga': 2295000000}, karena: harganya tetap}
- pemeriksaan: daftar-hitam-dibantah
  salah:
    kasus: daftar-hitam-ditolak
    ubah: {fakta.masuk_daftar_hitam: false, alasan.daftar-hitam-dibantah: Dicabut dengan Keputusan Nomor 7/SK/2020}
  boleh: {kasus: daftar-hitam-ditolak, karena: tidak dibantah}
- pemeriksaan: diterima-sesudah-gagal
  pokok: termin-penuh-sesudah-ditolak
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {fakta.hasil_sesuai: false, 'isian.ba-pemeriksaan-termin[1].kemajuan': 100, 'isian.ba-pemeriksaan-termin[1].tanggal': 2020-12-01}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {fakta.hasil_sesuai: false, 'isian.ba-pemeriksaan-termin[1].kemajuan': 100}, karena: benar pada harinya}
- pemeriksaan: volume-serah-terima-berbeda
  pokok: volume-pada-pemeriksaan-yang-gagal
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.ba-pemeriksaan-hasil.hasil_periksa[2].volume_diterima': 2 puskesmas}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.ba-pemeriksaan-hasil.hasil_periksa[2].volume_diterima': 2 puskesmas, fakta.hasil_sesuai: false}, karena: BAST tidak dibuat}
- pemeriksaan: hasil-pemilihan-dibantah-naskah-lain
  pokok: gagal-sebelum-dilaporkan
  salah: {kasus: barang, ubah: {isian.ba-tender-gagal: {tanggal: 2020-08-10, sebab: [{uraian: tidak ada yang lulus}]}}}
  boleh: {kasus: barang, karena: tidak gagal}
- pemeriksaan: uang-muka-di-atas-batas
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {isian.kontrak.uang_muka_persen: 40}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {isian.kontrak.uang_muka_persen: 30}, karena: tepat pada batas usaha kecil}
- pemeriksaan: rencana-uang-muka-tidak-sejumlah
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.ba-uang-muka.rencana[1].jumlah': 42000000}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.ba-uang-muka.rencana[1].jumlah': 52000500}, karena: dibulatkan ke ribuan}
- pemeriksaan: volume-berubah-tanpa-adendum
  salah: {kasus: jalan, hapus: [isian.adendum-kontrak]}
  boleh: {kasus: jalan, hapus: [isian.adendum-kontrak, isian.ba-pemeriksaan-hasil], karena: pekerjaan masih berjalan}
- pemeriksaan: kemajuan-turun
  salah: {kasus: jalan, ubah: {'isian.ba-pemeriksaan-termin[2].pekerjaan[2].kini': 70}}
  boleh: {kasus: jalan, ubah: {'isian.ba-pemeriksaan-termin[2].pekerjaan[2].kini': 80}, karena: tidak dikerjakan sejak pemeriksaan sebelumnya}
- pemeriksaan: kontrak-kritis-tanpa-peringatan
  salah: {kasus: jalan, hapus: [isian.surat-peringatan]}
  boleh: {kasus: jalan, ubah: {'isian.ba-pemeriksaan-termin[1].rencana': "37,62"}, hapus: [isian.surat-peringatan], karena: tertinggal kurang dari 10%}
- pemeriksaan: peringatan-tidak-runtut
  salah: {kasus: jalan, ubah: {isian.surat-peringatan: [{tanggal: 2020-07-15}, {tanggal: 2020-07-14}]}}
  boleh: {kasus: jalan, ubah: {isian.surat-peringatan: [{tanggal: 2020-07-15}, {tanggal: 2020-07-30}]}, karena: berurutan}
- pemeriksaan: adendum-di-atas-sepuluh-persen
  salah: {kasus: jalan, ubah: {'isian.ba-pemeriksaan-bersama.pengukuran[5].lapangan': 1200}}
  boleh: {kasus: jalan, ubah: {'isian.adendum-kontrak[1].nilai_baru': 3045570000}, karena: tepat 110%}
- pemeriksaan: adendum-setelah-kontrak-berakhir
  salah: {kasus: jalan, ubah: {'isian.adendum-kontrak[2].tanggal': 2020-10-12}}
  boleh: {kasus: jalan, ubah: {'isian.adendum-kontrak[2].tanggal': 2020-10-07}, karena: pada hari terakhir kontrak}
- pemeriksaan: adendum-belum-selaras
  salah: {kasus: jalan, ubah: {isian.penyerahan-ke-pa.nilai_perolehan: 2768700000}}
  boleh: {kasus: jalan, ubah: {isian.penyerahan-ke-pa.nilai_perolehan: 2795100000}, karena: nilai sesudah adendum}
- pemeriksaan: adendum-mengubah-persaingan
  salah: {kasus: jalan, ubah: {'isian.adendum-kontrak[1].perubahan': [{hal: Cara pembayaran, semula: termin, menjadi: sekaligus}]}}
  boleh: {kasus: jalan, ubah: {'isian.adendum-kontrak[1].perubahan': [{hal: Rekening penyedia, semula: Bank Satu, menjadi: Bank Dua}]}, karena: perubahan administrasi}
- pemeriksaan: kesempatan-lebih-dari-lima-puluh-hari
  salah: {kasus: jalan, ubah: {'isian.adendum-kontrak[2].sebab': pemberian kesempatan, 'isian.adendum-kontrak[2].selesai_baru': 2020-12-15}}
  boleh: {kasus: jalan, ubah: {'isian.adendum-kontrak[2].sebab': pemberian kesempatan, 'isian.adendum-kontrak[2].selesai_baru': 2020-11-26}, karena: tepat 50 hari}
- pemeriksaan: kahar-terlambat-diberitahukan
  salah: {kasus: jalan, ubah: {isian.ba-keadaan-kahar.pemberitahuan: 44/CTP/IX/2020 tanggal 2 September 2020}}
  boleh: {kasus: jalan, ubah: {isian.ba-keadaan-kahar.pemberitahuan: 44/CTP/IX/2020 tanggal 1 September 2020}, karena: tepat 14 hari}
- pemeriksaan: pemutusan-terlalu-cepat
  salah: {kasus: kontrak-diputus, ubah: {'isian.pemutusan-kontrak[2].tanggal': 2020-09-07}}
  boleh: {kasus: kontrak-diputus, ubah: {'isian.pemutusan-kontrak[2].tanggal': 2020-09-14}, karena: tepat 14 hari}
- pemeriksaan: pemutusan-tanpa-tiga-peringatan
  salah: {kasus: kontrak-diputus, hapus: ['isian.surat-peringatan[3]']}
  boleh: {kasus: kontrak-diputus, ubah: {'isian.pemutusan-kontrak[1].sebab': pailit}, hapus: ['isian.surat-peringatan[3]'], karena: sebab lain tidak memerlukan peringatan}
- pemeriksaan: denda-salah-hitung
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {isian.perhitungan-denda.hari: 14}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {isian.perhitungan-denda.nilai_bagian: 100000000, isian.kontrak.denda: 1/1000 dari nilai bagian kontrak, isian.kontrak.denda_dari: nilai bagian yang terlambat}, karena: denda atas bagian kontrak yang terlambat}
- pemeriksaan: denda-sesudah-pengajuan
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {isian.perhitungan-denda.diserahkan: 2020-09-10}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {isian.perhitungan-denda.diserahkan: 2020-09-04}, karena: hari pengajuannya}
- pemeriksaan: masa-pemeliharaan-kurang
  salah: {kasus: jalan, ubah: {isian.kontrak.pemeliharaan_hari: 150}}
  boleh: {kasus: jalan, ubah: {isian.kontrak.pemeliharaan_hari: 90, isian.kontrak.lingkup: pembangunan jalan semi permanen}, karena: 3 bulan untuk pekerjaan semipermanen}
- pemeriksaan: masa-pemeliharaan-berbeda
  salah: {kasus: jalan, ubah: {isian.bast-pertama.pemeliharaan_selesai: 2021-01-14}}
  boleh: {kasus: jalan, ubah: {isian.bast-pertama.pemeliharaan_selesai: 2021-04-30}, karena: lebih lama daripada kontrak}
- pemeriksaan: serah-terima-akhir-terlalu-cepat
  salah: {kasus: jalan, ubah: {isian.bast-akhir.tanggal: 2021-03-15}}
  boleh: {kasus: jalan, ubah: {isian.bast-akhir.tanggal: 2021-04-14}, karena: pada hari terakhir masa pemeliharaan}
- pemeriksaan: serah-terima-akhir-terlalu-cepat
  pokok: serah-terima-akhir-dengan-cacat
  salah: {kasus: jalan, ubah: {'isian.bast-akhir.perbaikan[2].selesai': false}}
  boleh: {kasus: jalan, ubah: {isian.bast-akhir.perbaikan: []}, karena: tidak ada yang perlu diperbaiki}
- pemeriksaan: pembayaran-melebihi-kontrak
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[2].bruto': 2097550000}}
  boleh: {kasus: jalan, ubah: {'isian.ba-pembayaran[2].bruto': 1300000000}, karena: dibayar menurut volume yang terpasang}
- pemeriksaan: pembayaran-melebihi-kemajuan
  salah: {kasus: jalan, ubah: {'isian.kontrak.termin[1].persen': 70, 'isian.kontrak.termin[2].persen': 30}}
  boleh: {kasus: jalan, ubah: {'isian.kontrak.termin[1].persen': "58,35", 'isian.kontrak.termin[2].persen': "41,65"}, karena: tepat sebesar kemajuannya}
- pemeriksaan: pembayaran-melebihi-yang-diterima
  salah: {kasus: spk-lengkap-barang, ubah: {'isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima': 38 unit, isian.ba-pembayaran.bruto: 128760000}}
  boleh:
    kasus: spk-lengkap-barang
    ubah:
      isian.adendum-kontrak: {tanggal: 2026-11-02, sebab: kondisi lapangan, volume: [{uraian: Kursi tunggu empat dudukan, satuan: unit, semula: 40, menjadi: 38, harga_satuan: 3219000}]}
      isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_kontrak: 38 unit
      isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima: 38 unit
    karena: volumenya dikurangi dengan adendum
- pemeriksaan: butir-tidak-seluruhnya-diperiksa
  salah:
    kasus: spk-lengkap-barang
    ubah:
      isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_kontrak: 38 unit
      isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima: 38 unit
  boleh: {kasus: spk-lengkap-barang, karena: seluruh volume kontrak diperiksa}
- pemeriksaan: pembayaran-tanpa-denda
  salah: {kasus: jalan, ubah: {isian.ba-pemeriksaan-hasil.permohonan_tanggal: 2020-10-19}}
  boleh: {kasus: jalan, ubah: {isian.ba-pemeriksaan-hasil.permohonan_tanggal: 2020-10-17}, karena: hari terakhir menurut adendum}
- pemeriksaan: pembayaran-terakhir-sebelum-serah-terima
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[2].tanggal': 2020-10-15}}
  boleh: {kasus: jalan, ubah: {'isian.ba-pembayaran[2].tanggal': 2020-10-16}, karena: pada hari serah terima}
- pemeriksaan: pembayaran-terakhir-sebelum-serah-terima
  pokok: pembayaran penuh tanpa serah terima
  salah: {kasus: katalog-lengkap-tanpa-hps, ubah: {isian.ba-pembayaran.kemajuan: 100}, hapus: [fakta.hasil_sesuai, isian.bast]}
  boleh: {kasus: katalog-lengkap-tanpa-hps, ubah: {isian.ba-pembayaran.kemajuan: 40, isian.kontrak.cara_bayar: bulanan}, hapus: [fakta.hasil_sesuai, isian.bast], karena: baru sebagian yang dibayar}
- pemeriksaan: naskah-pendahulu-tidak-ada
  salah: {kasus: katalog-lengkap-tanpa-hps, hapus: [fakta.hasil_sesuai, isian.bast]}
  boleh: {kasus: katalog-lengkap-tanpa-hps, hapus: [fakta.hasil_sesuai], karena: serah terimanya tercatat}
- pemeriksaan: naskah-pendahulu-tidak-ada
  pokok: serah terima akhir tanpa pendahulu
  salah: {kasus: kontrak-diputus, ubah: {isian.bast-akhir: {tanggal: 2021-04-15}}}
  boleh: {kasus: jalan, karena: ada serah terima pertama}
- pemeriksaan: naskah-pendahulu-tidak-ada
  pokok: pemutusan tanpa pendahulu
  salah: {kasus: kontrak-diputus, ubah: {isian.pemutusan-kontrak: {tanggal: 2020-09-14, tahap: pemutusan}}}
  boleh: {kasus: kontrak-diputus, karena: rencananya sudah diberitahukan}
- pemeriksaan: naskah-pendahulu-tidak-ada
  pokok: file harga tanpa pendahulu
  salah: {kasus: barang, ubah: {isian.penetapan-metode.metode_penyampaian: dua file, isian.ba-pembukaan-penawaran: [{tanggal: 2020-07-30}, {tanggal: 2020-08-04}]}}
  boleh: {kasus: barang, ubah: {isian.ba-pembukaan-penawaran: {tanggal: 2020-07-30}}, karena: satu file dibuka sekaligus}
- pemeriksaan: pembayaran-salah-hitung
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[1].retensi': 0}}
  boleh: {kasus: jalan, ubah: {isian.kontrak.retensi_persen: 0}, karena: kontrak tanpa retensi}
- pemeriksaan: pembayaran-salah-hitung
  pokok: jumlah-diterima-tidak-diperbarui
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[1].diterima': 118283550}}
  boleh: {kasus: jalan, ubah: {'isian.ba-pembayaran[1].pph': 30000000, 'isian.ba-pembayaran[1].diterima': 1176975000}, karena: pajak menurut kualifikasi penyedia}
- pemeriksaan: nomor-ganda
  pokok: dua-pembayaran-satu-nomor
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[2].nomor': 620/93/PPK-DPUPR/IX/2020}}
  boleh: {kasus: jalan, ubah: {'isian.ba-pembayaran[2].nomor': 620/93.1/PPK-DPUPR/IX/2020}, karena: nomor sisipan}
- pemeriksaan: terlambat-tanpa-denda
  pokok: terlambat-setelah-adendum
  salah: {kasus: jalan, ubah: {isian.ba-pemeriksaan-hasil.permohonan_tanggal: 2020-10-19}}
  boleh: {kasus: jalan, ubah: {isian.ba-pemeriksaan-hasil.permohonan_tanggal: 2020-10-17}, karena: hari terakhir menurut adendum}
- pemeriksaan: uang-muka-di-bawah-batas
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {tanggal: 2025-04-30, 'penyedia[1].skala': kecil}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {tanggal: 2025-04-29, 'penyedia[1].skala': kecil}, karena: belum ada batas terendah}
- pemeriksaan: uang-muka-tanpa-skala-usaha
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {isian.kontrak.uang_muka_persen: 25}}
  boleh: {kasus: kontrak-sampai-pembayaran, karena: 20% sah bagi setiap usaha}
- pemeriksaan: uang-muka-tanpa-jaminan
  salah: {kasus: kontrak-sampai-pembayaran, hapus: ['isian.kontrak.jaminan[2]']}
  boleh: {kasus: kontrak-sampai-pembayaran, hapus: ['isian.kontrak.jaminan[2]', isian.ba-uang-muka], karena: uang mukanya belum diminta}
- pemeriksaan: penerbit-jaminan-bukan-bank
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {tanggal: 2026-12-01}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {tanggal: 2026-12-01, 'isian.kontrak.jaminan[2].penerbit': BPD Contoh}, karena: bank umum}
- pemeriksaan: pajak-belum-dapat-dihitung
  salah: {kasus: jalan, hapus: [isian.kontrak.pph_persen]}
  boleh: {kasus: jalan, karena: tarifnya diketik}
- pemeriksaan: adendum-di-atas-pagu
  salah: {kasus: jalan, ubah: {paket.pagu: 2795099999}}
  boleh: {kasus: jalan, ubah: {paket.pagu: 2795100000}, karena: tepat sebesar pagu}
- pemeriksaan: metode-belum-dipilih
  salah: {kasus: surat-perintah-kerja, ubah: {paket: {jenis: barang, pagu: 200000000}}}
  boleh: {kasus: surat-perintah-kerja, ubah: {paket: {jenis: barang, pagu: 200000001}}, karena: di atas batas pengadaan langsung}
- pemeriksaan: jenis-belanja-belum-dipastikan
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {paket.nama: Belanja Beras, isian.belanja: {}}}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {paket.nama: Mesin Penggiling Beras}, karena: mesinnya barang biasa}
- pemeriksaan: pajak-berdasarkan-asumsi
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {'penyedia[1].pkp': false}}
  boleh: {kasus: pembelian-lengkap-nota-toko, ubah: {'penyedia[1].pkp': false}, karena: PPN belanja kecil tidak dipungut}
- pemeriksaan: pajak-tidak-wajar
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {isian.kuitansi.pph_persen: 62}}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {isian.kuitansi.pph_persen: 15}, karena: tarif honorarium golongan IV}
- pemeriksaan: pajak-daerah-seperti-tarif
  salah: {kasus: katalog-lengkap-berjaminan, ubah: {isian.ba-pembayaran.pajak_daerah: 10}}
  boleh: {kasus: katalog-lengkap-berjaminan, ubah: {isian.ba-pembayaran.pajak_daerah_persen: 10}, karena: ditulis sebagai tarif}
- pemeriksaan: lokapasar-bukan-pemungut
  salah: {kasus: katalog-lengkap-berjaminan, ubah: {isian.ba-pembayaran.pemungut_pajak: lokapasar}}
  boleh: {kasus: katalog-lengkap-berjaminan, ubah: {isian.ba-pembayaran.pemungut_pajak: lokapasar, isian.ba-pembayaran.cara_pembayaran: UP}, karena: uang persediaan}
- pemeriksaan: tarif-umkm-tidak-berlaku
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {'penyedia[1].status_pph': surat keterangan UMKM}}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {'penyedia[1].status_pph': surat keterangan UMKM, 'penyedia[1].nama': Koperasi Contoh}, karena: koperasi tetap boleh}
- pemeriksaan: status-pph-tahun-lalu
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {'penyedia[1].status_pph': surat keterangan bebas, 'penyedia[1].status_pph_tahun': 2025}}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {'penyedia[1].status_pph': surat keterangan bebas, 'penyedia[1].status_pph_tahun': 2026}, karena: tahun pembayarannya}
- pemeriksaan: status-pph-bertentangan
  pokok: tanpa NPWP, padahal nomornya tertulis
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {'penyedia[1].status_pph': tanpa NPWP, 'penyedia[1].pkp': false}}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {'penyedia[1].status_pph': tanpa NPWP, 'penyedia[1].pkp': false}, hapus: ['penyedia[1].npwp'], karena: memang tanpa nomor}
- pemeriksaan: status-pph-bertentangan
  pokok: tanpa NPWP, padahal PKP
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {'penyedia[1].status_pph': tanpa NPWP}, hapus: ['penyedia[1].npwp']}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {'penyedia[1].status_pph': tarif umum}, karena: PKP dengan NPWP-nya}
- pemeriksaan: status-pph-bertentangan
  pokok: surat keterangan UMKM, padahal usaha non-kecil
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {'penyedia[1].status_pph': surat keterangan UMKM, 'penyedia[1].skala': non-kecil}}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {'penyedia[1].status_pph': surat keterangan UMKM, 'penyedia[1].skala': kecil}, karena: usaha kecil}
- pemeriksaan: pemutusan-tanpa-usulan-daftar-hitam
  salah: {kasus: kontrak-diputus, hapus: [isian.usulan-daftar-hitam]}
  boleh: {kasus: kontrak-diputus, hapus: [isian.usulan-daftar-hitam, 'isian.pemutusan-kontrak[2]'], karena: baru diberitahukan}
- pemeriksaan: pencairan-jaminan-berlebih
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[1].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[1].nilai_pencairan': 19800001}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[1].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[1].nilai_pencairan': 19800000}, karena: seluruh nilainya}
- pemeriksaan: jaminan-perlu-dipastikan
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[1].jenis': uang muka, 'isian.surat-jaminan[1].nomor_jaminan': JP-0000202}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[1].jenis': uang muka}, karena: jenisnya memilih jaminannya}
- pemeriksaan: jaminan-perlu-dipastikan
  pokok: uang muka yang sudah diangsur
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[2].tanggal': 2020-08-03, 'isian.surat-jaminan[2].nilai_pencairan': 79200000}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[2].tanggal': 2020-07-01, 'isian.surat-jaminan[2].nilai_pencairan': 79200000}, karena: belum ada angsuran}
- pemeriksaan: jaminan-perlu-dipastikan
  pokok: tidak ada yang dicairkan
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[2].tanggal': 2020-07-01, 'isian.surat-jaminan[2].nilai_pencairan': 0}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[2].tanggal': 2020-07-01, 'isian.surat-jaminan[2].nilai_pencairan': 1000000}, karena: sebagian boleh}
- pemeriksaan: jaminan-perlu-dipastikan
  pokok: jaminan yang sudah berakhir
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[2].tanggal': 2020-08-03, 'isian.kontrak.jaminan[2].selesai': 2020-07-31}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[2].tanggal': 2020-08-03, 'isian.kontrak.jaminan[2].selesai': 2020-08-03}, karena: hari terakhirnya}
- pemeriksaan: jaminan-perlu-dipastikan
  pokok: jaminan pelaksanaan sesudah serah terima
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[1].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[1].tanggal': 2020-09-11}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[1].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[1].tanggal': 2020-09-09}, karena: belum serah terima}
- pemeriksaan: jaminan-perlu-dipastikan
  pokok: dicairkan dua kali
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[1].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[2].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[2].jaminan_ke': 1}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[1].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[2].sebab_pencairan': penyedia lalai, 'isian.surat-jaminan[2].tanggal': 2020-07-01}, karena: dua jaminan}
- pemeriksaan: jaminan-perlu-dipastikan
  pokok: pemutusan dalam masa pemeliharaan
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.pemutusan-kontrak': [{tanggal: 2020-10-01, sebab: lalai, uraian: Cacat dibiarkan}, {tanggal: 2020-10-20, pencairan: 19800000}]}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.pemutusan-kontrak': [{tanggal: 2020-10-01, sebab: lalai, uraian: Cacat dibiarkan}, {tanggal: 2020-10-20, pencairan: 0}]}, karena: tidak dicairkan}
- pemeriksaan: jaminan-perlu-dipastikan
  pokok: pemutusan mencairkan lebih dari jaminannya
  salah: {kasus: kontrak-diputus, ubah: {'isian.pemutusan-kontrak[2].pencairan': 138435001}}
  boleh: {kasus: kontrak-diputus, ubah: {'isian.pemutusan-kontrak[2].pencairan': 138435000}, karena: sebesar jaminannya}
- pemeriksaan: pelunasan-uang-muka-belum-pasti
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.ba-pembayaran[2].uang_muka_dilunasi': 79200000}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.ba-pembayaran[2].uang_muka_dilunasi': 47520000}, karena: seluruh sisanya}
- pemeriksaan: pelunasan-uang-muka-belum-pasti
  pokok: hanya yang baru diterima
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.ba-pembayaran[1].uang_muka_dilunasi': 5000000, 'isian.ba-pembayaran[2].uang_muka_dilunasi': 3000000}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.ba-pembayaran[1].uang_muka_dilunasi': 5000000, 'isian.ba-pembayaran[2].uang_muka_dilunasi': 8000000}, karena: jumlah seluruhnya}
- pemeriksaan: pelunasan-uang-muka-belum-pasti
  pokok: setoran sebelum pencairan
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2]': {tanggal: 2020-08-03, sebab_pencairan: lalai, nilai_pencairan: 47520000}, 'isian.kontrak.disetor': 7520000}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2]': {tanggal: 2020-08-03, sebab_pencairan: lalai, nilai_pencairan: 40000000}, 'isian.kontrak.disetor': 7520000}, karena: setorannya dikurangkan}
- pemeriksaan: jaminan-perlu-dipastikan
  pokok: lebih dari yang disebut surat pemutusan
  salah: {kasus: kontrak-diputus, ubah: {'isian.pemutusan-kontrak[2].pencairan': 100000000, 'isian.surat-jaminan': [{tanggal: 2020-10-01, sebab_pencairan: lalai, nilai_pencairan: 100002000}]}}
  boleh: {kasus: kontrak-diputus, ubah: {'isian.pemutusan-kontrak[2].pencairan': 100000000, 'isian.surat-jaminan': [{tanggal: 2020-10-01, sebab_pencairan: lalai, nilai_pencairan: 100000000}]}, karena: sama}
- pemeriksaan: pembayaran-perlu-dipastikan
  salah: {kasus: jalan, ubah: {isian.bast-akhir.nilai_dikembalikan: 100000000, 'isian.ba-pembayaran[3].retensi_dibayarkan': 139755000}}
  boleh: {kasus: jalan, ubah: {isian.bast-akhir.nilai_dikembalikan: 100000000}, karena: hanya yang dikembalikan yang dibayar}
- pemeriksaan: pembayaran-nihil
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[4]': {tanggal: 2021-12-01, tagihan: 9/T}}}
  boleh: {kasus: jalan, ubah: {isian.bast-akhir.nilai_dikembalikan: 100000000}, karena: sebagian retensinya tetap dibayarkan}
- pemeriksaan: pemutusan-tanpa-pencairan-jaminan
  salah: {kasus: kontrak-diputus, hapus: [isian.kontrak.jaminan]}
  boleh: {kasus: kontrak-diputus, hapus: [isian.kontrak.jaminan], ubah: {'isian.pemutusan-kontrak[2].pencairan': 0}, karena: dinyatakan tidak ada}
- pemeriksaan: retensi-dibayar-tanpa-jaminan
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[3].tanggal': 2020-11-02}}
  boleh: {kasus: kontrak-sampai-pembayaran, karena: jasa lainnya tanpa serah terima akhir}
- pemeriksaan: jaminan-pemeliharaan-kurang
  salah: {kasus: jalan, ubah: {isian.bast-pertama.cara_retensi: jaminan pemeliharaan 5%}}
  boleh: {kasus: jalan, karena: retensinya ditahan}
- pemeriksaan: retensi-bukan-lima-persen
  salah: {kasus: jalan, ubah: {isian.kontrak.retensi_persen: 10}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {isian.kontrak.retensi_persen: 0}, karena: jasa lainnya tanpa retensi}
- pemeriksaan: pembayaran-sesudah-tahun-anggaran
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[2].tanggal': 2021-01-05}}
  boleh: {kasus: jalan, ubah: {paket.tahun_jamak: true}, karena: kontrak tahun jamak}
- pemeriksaan: pekerjaan-sebelum-tahun-anggaran
  salah: {kasus: barang, ubah: {paket.tahun_anggaran: 2021}}
  boleh: {kasus: barang, ubah: {isian.kontrak.tanggal: 2019-12-30}, karena: kontrak boleh ditandatangani lebih dahulu}
- pemeriksaan: sumber-dana-tahun-lalu
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[2].tahun_beban': 2021}}
  boleh: {kasus: jalan, ubah: {paket.sumber_dana: APBD 2020-2021, 'isian.ba-pembayaran[2].tahun_beban': 2021}, karena: sumbernya mencakup tahun itu}
- pemeriksaan: pembayaran-bulanan-tidak-cocok
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[1].bulan_ke': 1}}
  boleh: {kasus: jalan, ubah: {isian.kontrak.cara_bayar: bulanan}, karena: konstruksi dibayar menurut kemajuan fisiknya}
- pemeriksaan: nilai-bulanan-belum-pasti
  salah: {kasus: barang, ubah: {paket.jenis: jasa-lainnya, isian.kontrak.cara_bayar: bulanan, isian.kontrak.barang: [{uraian: Jasa, kuantitas: 1.5, satuan: bulan, harga_satuan: 8325000}], isian.ba-pembayaran: {bulan_ke: 1}}}
  boleh: {kasus: barang, ubah: {paket.jenis: jasa-lainnya, isian.kontrak.cara_bayar: bulanan, isian.kontrak.barang: [{uraian: Jasa, kuantitas: 1.5, satuan: bulan, harga_satuan: 8325000}], isian.ba-pembayaran: {bulan_ke: 1, bruto: 4162500}}, karena: nilai tagihannya diketik}
- pemeriksaan: ppn-adendum-belum-pasti
  salah: {kasus: jalan, hapus: [isian.kontrak.barang], ubah: {isian.adendum-kontrak: {tanggal: 2020-08-03, sebab: kondisi lapangan, volume: [{uraian: Beton, satuan: m3, semula: 0, menjadi: 5, harga_satuan: 760000}]}}}
  boleh: {kasus: jalan, ubah: {isian.adendum-kontrak: {tanggal: 2020-08-03, sebab: kondisi lapangan, volume: [{uraian: Beton, satuan: m3, semula: 0, menjadi: 5, harga_satuan: 760000}]}}, karena: daftar harganya lengkap}
- pemeriksaan: pesanan-kurang-sebesar-ppn
  salah: {kasus: barang, ubah: {isian.surat-pesanan: {}, isian.hps.rincian: [{uraian: Laptop, volume: 1 unit, harga_satuan: 10200000}], isian.kontrak.nilai: 10200000, isian.kontrak.barang: [{harga_satuan: 10200000}]}}
  boleh: {kasus: barang, ubah: {isian.surat-pesanan: {}, isian.hps.rincian: [{uraian: Laptop, volume: 1 unit, harga_satuan: 10200000}], isian.kontrak.nilai: 11322000, isian.kontrak.barang: [{harga_satuan: 11322000}]}, karena: harganya termasuk PPN}
- pemeriksaan: nilai-kontrak-memuat-ppn-tak-terutang
  salah: {kasus: barang, ubah: {isian.kontrak.ppn: 0, isian.kontrak.nilai: 1100000, isian.kontrak.barang: [{uraian: Buku, kuantitas: 1, harga_satuan: 1000000}]}}
  boleh: {kasus: barang, ubah: {isian.kontrak.nilai: 1100000, isian.kontrak.barang: [{uraian: Meja, kuantitas: 1, harga_satuan: 1000000}]}, karena: harga satuan sebelum PPN}
- pemeriksaan: pembayaran-sudah-ditutup
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {isian.ba-uang-muka.tanggal: 2020-09-21}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {isian.ba-uang-muka.tanggal: 2020-07-22}, karena: dipotong dari termin pada hari yang sama}
- pemeriksaan: pembayaran-melebihi-kemajuan
  pokok: dibayar-sesudah-diputus
  salah: {kasus: kontrak-diputus, ubah: {isian.ba-pembayaran: {tanggal: 2020-09-21, kemajuan: 100}}}
  boleh: {kasus: kontrak-diputus, ubah: {isian.ba-pembayaran: {tanggal: 2020-09-21}}, karena: prestasi yang diterima tetap dibayar}
- pemeriksaan: adendum-bukan-butir-kontrak
  salah: {kasus: jalan, ubah: {'isian.adendum-kontrak[1].volume': [{uraian: Pagar, satuan: m, semula: 20, menjadi: 60, harga_satuan: 1000}]}}
  boleh: {kasus: jalan, ubah: {'isian.adendum-kontrak[1].volume': [{uraian: Pagar, satuan: m, semula: 0, menjadi: 60, harga_satuan: 1000}]}, karena: butir baru}
- pemeriksaan: surat-dirujuk-lebih-baru
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[1].tanggal': 2020-09-07, 'isian.ba-pembayaran[1].tagihan_tanggal': 2020-09-08}}
  boleh: {kasus: jalan, ubah: {'isian.ba-pembayaran[1].tanggal': 2020-09-07, 'isian.ba-pembayaran[1].tagihan_tanggal': 2020-09-07}, karena: dibayar pada hari tagihannya}
- pemeriksaan: surat-dirujuk-lebih-baru
  pokok: tanggal-surat-di-dalam-teks
  salah: {kasus: jalan, ubah: {'isian.ba-pembayaran[1].tanggal': 2020-09-07, 'isian.ba-pembayaran[1].tagihan': 22/AN/IX/2020 tanggal 8 September 2020}}
  boleh: {kasus: jalan, ubah: {'isian.ba-pembayaran[1].tanggal': 2020-09-07, 'isian.ba-pembayaran[1].tagihan': 22/AN/IX/2020}, karena: nomor tanpa tanggal}
- pemeriksaan: belanja-berlainan-jenis
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {isian.nota-pesanan.rincian: [{uraian: Nasi kotak katering}, {uraian: Sewa aula}]}}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {isian.nota-pesanan.rincian: [{uraian: Map}, {uraian: Kertas}]}, karena: semuanya barang biasa}
- pemeriksaan: ppn-berbeda-dari-faktur
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {isian.kuitansi.ppn_faktur: 50000}}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {isian.kuitansi.ppn_faktur: 50000, isian.kuitansi.perlakuan_ppn: menurut faktur}, karena: angka faktur yang dipakai}
- pemeriksaan: tabel-pajak-belum-ditinjau
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {isian.kuitansi.tanggal: 2027-01-04}}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {isian.kuitansi.tanggal: 2026-12-31}, karena: hari terakhir tahun peninjauan}
- pemeriksaan: adendum-kosong-atau-bertentangan
  salah: {kasus: spk-lengkap-barang, ubah: {isian.adendum-kontrak: {sebab: administrasi}}}
  boleh: {kasus: spk-lengkap-barang, ubah: {isian.adendum-kontrak: {sebab: administrasi, perubahan: [{hal: Nomor rekening, semula: '0001', menjadi: '0002'}]}}, karena: nilai dan waktunya boleh tetap}
- pemeriksaan: adendum-kosong-atau-bertentangan
  pokok: nilai-tetap-tetapi-berubah
  salah: {kasus: spk-lengkap-barang, ubah: {isian.adendum-kontrak: {sebab: administrasi, perubahan: [{hal: Nilai kontrak, semula: Rp90.000.000, menjadi: Rp80.000.000}]}}}
  boleh: {kasus: spk-lengkap-barang, ubah: {isian.adendum-kontrak: {sebab: kondisi lapangan, nilai_baru: 80000000}}, karena: nilai baru diketik pada isiannya}
- pemeriksaan: adendum-kosong-atau-bertentangan
  pokok: nilai-naik-tetapi-volume-turun
  salah:
    kasus: spk-lengkap-barang
    ubah:
      isian.adendum-kontrak: {sebab: kondisi lapangan, nilai_baru: 130000000, volume: [{uraian: Kursi tunggu empat dudukan, satuan: unit, semula: 40, menjadi: 38, harga_satuan: 3219000}]}
  boleh:
    kasus: spk-lengkap-barang
    ubah:
      isian.adendum-kontrak: {sebab: kondisi lapangan, volume: [{uraian: Kursi tunggu empat dudukan, satuan: unit, semula: 40, menjadi: 38, harga_satuan: 3219000}]}
    karena: nilainya mengikuti volumenya
- pemeriksaan: aset-melebihi-yang-diterima
  salah: {kasus: spk-lengkap-barang, ubah: {'isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima': 38 unit, isian.penyerahan-ke-pa: {nilai_perolehan: 200000000}}}
  boleh: {kasus: spk-lengkap-barang, ubah: {'isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima': 38 unit, isian.penyerahan-ke-pa: {}}, karena: nilainya dihitung dari yang diterima}
- pemeriksaan: pembayaran-sebagian-pada-kontrak-sekaligus
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {isian.kontrak.cara_bayar: sekaligus}}
  boleh: {kasus: spk-lengkap-barang, ubah: {isian.kontrak.cara_bayar: sekaligus}, karena: dibayar sesudah serah terima}
- pemeriksaan: uang-muka-tanpa-naskah
  salah: {kasus: spk-lengkap-barang, ubah: {isian.kontrak.uang_muka_persen: 20}}
  boleh: {kasus: spk-lengkap-barang, ubah: {isian.kontrak.uang_muka_persen: 20, isian.ba-pembayaran.potongan_uang_muka: 0}, karena: uang mukanya tidak pernah diminta}
- pemeriksaan: pembayaran-sebelum-tahun-anggaran
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {paket.tahun_anggaran: 2027, isian.kuitansi.tanggal: 2026-12-31}}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {paket.tahun_anggaran: 2027, isian.kuitansi.tanggal: 2027-01-04}, karena: pesanannya boleh mendahului tahun anggaran}
- pemeriksaan: pemenang-keluar
  salah: {kasus: barang, ubah: {'penyedia[2].keluar': {tanggal: 2020-09-03, sebab: mengundurkan diri}}}
  boleh: {kasus: barang, ubah: {'penyedia[2].keluar': {tanggal: 2020-08-26, sebab: mengundurkan diri}}, karena: SPPBJ hari itu sudah menunjuk cadangannya}
- pemeriksaan: pemenang-keluar
  pokok: keluar-sebelum-ditetapkan
  salah: {kasus: barang, ubah: {'penyedia[2].keluar': {tanggal: 2020-08-06, sebab: mengundurkan diri}}}
  boleh: {kasus: barang, ubah: {'penyedia[2].keluar': {tanggal: 2020-08-07, sebab: mengundurkan diri}}, karena: keluar pada hari penetapan}
- pemeriksaan: pemenang-keluar
  pokok: keluar-sesudah-ditunjuk
  salah: {kasus: barang, ubah: {'penyedia[2].keluar': {tanggal: 2020-08-27, sebab: mengundurkan diri}}}
  boleh: {kasus: barang, ubah: {'penyedia[2].keluar': {tanggal: 2020-08-27, sebab: mengundurkan diri}, isian.sppbj: [{tanggal: 2020-08-26}, {tanggal: 2020-08-27}]}, karena: cadangannya mendapat SPPBJ sendiri}
- pemeriksaan: pemenang-keluar-tanpa-cadangan
  salah: {kasus: barang, ubah: {'penyedia[2].keluar': {tanggal: 2020-08-25, sebab: mengundurkan diri}, 'penyedia[3].keluar': {tanggal: 2020-08-26, sebab: mengundurkan diri}}}
  boleh: {kasus: barang, ubah: {'penyedia[2].keluar': {tanggal: 2020-08-25, sebab: mengundurkan diri}}, karena: masih ada peringkat kedua}
- pemeriksaan: pemenang-tanpa-pembuktian
  salah: {kasus: pemenang-oleh-pokja, ubah: {tanggal: 2026-09-22, 'penyedia[1].pembuktian': {sesuai: ya}, 'penyedia[2].pembuktian': {wakil: Nama Wakil}}}
  boleh: {kasus: pemenang-oleh-pokja, ubah: {tanggal: 2026-09-22, 'penyedia[1].pembuktian': {sesuai: ya}, 'penyedia[2].pembuktian': {sesuai: ya}}, karena: yang gugur tidak perlu dibuktikan}
- pemeriksaan: pembayaran-tidak-mengikuti-adendum
  salah: {kasus: surat-perintah-kerja, ubah: {isian.adendum-kontrak: {tanggal: 2020-08-14, sebab: administrasi, perubahan: [{hal: Nomor rekening, semula: '0000000212', menjadi: '222000222', mengubah: rekening penyedia}]}}}
  boleh: {kasus: surat-perintah-kerja, ubah: {isian.adendum-kontrak: {tanggal: 2020-08-14, sebab: administrasi, perubahan: [{hal: Kode rekening belanja, semula: 5.2.3, menjadi: 5.2.2, mengubah: bukan salah satunya}]}}, karena: mata anggaran bukan rekening penyedia}
- pemeriksaan: dasar-denda-bertentangan
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {isian.kontrak.denda: 1/1000 (satu per seribu) dari nilai kontrak, isian.kontrak.denda_dari: nilai bagian yang terlambat}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {isian.kontrak.denda: 1/1000 dari nilai bagian kontrak, isian.kontrak.denda_dari: nilai bagian yang terlambat}, karena: bunyi kontrak dan pilihannya sama}
- pemeriksaan: adendum-hanya-teks
  salah: {kasus: surat-perintah-kerja, ubah: {isian.adendum-kontrak: {tanggal: 2020-08-14, sebab: administrasi, perubahan: [{hal: Nomor rekening, semula: '0000000212', menjadi: '222000222', mengubah: rekening penyedia}]}}}
  boleh: {kasus: surat-perintah-kerja, ubah: {isian.adendum-kontrak: {tanggal: 2020-08-14, sebab: administrasi, rekening_baru: {bank: Bank Contoh, nomor: '222000222'}, perubahan: [{hal: Nomor rekening, semula: '0000000212', menjadi: '222000222', mengubah: rekening penyedia}]}}, karena: rekening baru juga diketik pada isiannya}
- pemeriksaan: perubahan-adendum-belum-dinyatakan
  salah: {kasus: surat-perintah-kerja, ubah: {isian.adendum-kontrak: {tanggal: 2020-08-14, sebab: administrasi, perubahan: [{hal: Nomor rekening, semula: '0000000212', menjadi: '222000222'}]}}}
  boleh: {kasus: surat-perintah-kerja, ubah: {isian.adendum-kontrak: {tanggal: 2020-08-14, sebab: administrasi, perubahan: [{hal: Kode rekening belanja, semula: 5.2.3, menjadi: 5.2.2, mengubah: bukan salah satunya}]}}, karena: barisnya menyatakan apa yang diubah}
- pemeriksaan: rekening-memuat-nama
  salah: {kasus: surat-perintah-kerja, ubah: {isian.kontrak.rekening: {bank: Bank Contoh, nomor: 0000000212 a.n. Umar Rekaan}}}
  boleh: {kasus: surat-perintah-kerja, ubah: {isian.kontrak.rekening: {bank: Bank Contoh, nomor: '0000000212', atas_nama: Umar Rekaan}}, karena: pemiliknya diketik pada isiannya sendiri}
- pemeriksaan: selisih-sesudah-koreksi # pembayaran yang sudah terbit diuji dalam tests/app/workflow/events/
  salah: {kasus: pembelian-lengkap-kuitansi, ubah: {isian.kuitansi: [{jumlah_pembayaran: 1000000, koreksi: {nomor: 1/KW, sebab: Salah ketik}}, {jumlah_pembayaran: 2000000}]}}
  boleh: {kasus: pembelian-lengkap-kuitansi, ubah: {isian.kuitansi: [{jumlah_pembayaran: 1000000, koreksi: {nomor: 1/KW, sebab: Salah ketik}}, {}]}, karena: kuitansi berikutnya membayar sisanya}
- pemeriksaan: naskah-mendahului-peristiwanya
  salah: {kasus: barang, ubah: {isian.jawaban-sanggah.tanggal_sanggah: 2020-08-20}}
  boleh: {kasus: barang, ubah: {isian.jawaban-sanggah.tanggal_sanggah: 2020-08-19}, karena: dijawab pada hari yang sama}
- pemeriksaan: sanggah-banding-tidak-runtut
  salah: {kasus: sanggah-banding-dengan-naskah-lengkap, ubah: {isian.jawaban-sanggah-banding.tanggal_sanggah_banding: 2020-09-03}}
  boleh: {kasus: sanggah-banding-dengan-naskah-lengkap, ubah: {isian.jawaban-sanggah-banding.tanggal_sanggah_banding: 2020-09-04}, karena: diajukan pada hari sanggah dijawab}
- pemeriksaan: tender-berjalan-selama-sanggah-banding
  salah: {kasus: sanggah-banding-dengan-naskah-lengkap, ubah: {isian.laporan-hasil-pemilihan.tanggal: 2020-09-22}}
  boleh: {kasus: sanggah-banding-dengan-naskah-lengkap, ubah: {isian.laporan-hasil-pemilihan.tanggal: 2020-09-23}, karena: dilaporkan pada hari banding dijawab}
- pemeriksaan: sanggah-banding-belum-dijawab
  salah: {kasus: sanggah-banding-dengan-naskah-lengkap, hapus: [isian.jawaban-sanggah-banding.tanggal]}
  boleh: {kasus: sanggah-banding-dengan-naskah-lengkap, karena: bandingnya dijawab sebelum laporan}
- pemeriksaan: dalam-masa-sanggah-banding
  salah:
    kasus: sanggah-banding-dengan-naskah-lengkap
    ubah: {isian.jawaban-sanggah.tanggal: 2026-10-01, isian.laporan-hasil-pemilihan.tanggal: 2026-10-06}
    hapus: [isian.jawaban-sanggah-banding]
  boleh:
    kasus: sanggah-banding-dengan-naskah-lengkap
    ubah: {isian.jawaban-sanggah.tanggal: 2026-10-01, isian.laporan-hasil-pemilihan.tanggal: 2026-10-07}
    hapus: [isian.jawaban-sanggah-banding]
    karena: lima hari untuk sanggah banding sudah lewat
- pemeriksaan: serah-terima-sebelum-mulai
  salah: {kasus: barang, ubah: {isian.bast.tanggal: 2020-09-02}}
  boleh: {kasus: barang, ubah: {isian.bast.tanggal: 2020-09-03}, karena: barang tiba pada hari pertama}
- pemeriksaan: satu-fakta-dua-nilai
  salah: {kasus: barang, ubah: {isian.spmk.tanggal: 2020-09-04}}
  boleh: {kasus: barang, ubah: {isian.spmk.tanggal: 2020-09-03}, karena: sama dengan tanggal SPP}
- pemeriksaan: penolakan-pa-tanpa-alasan
  salah: {kasus: pemenang-oleh-pa, ubah: {fakta.jawaban_pa: menolak}}
  boleh: {kasus: pemenang-oleh-pa, ubah: {fakta.jawaban_pa: menolak, isian.ba-penetapan-pemenang.alasan_penolakan: Evaluasi keliru}, karena: alasannya ditulis}
- pemeriksaan: pa-belum-menjawab
  salah: {kasus: pemenang-oleh-pa, ubah: {fakta.jawaban_pa: tidak-menjawab}}
  boleh: {kasus: pemenang-oleh-pa, karena: jawabannya boleh dikosongkan}
- pemeriksaan: paket-usaha-kecil-untuk-non-kecil
  salah: {kasus: barang, ubah: {'penyedia[2].skala': non-kecil}}
  boleh: {kasus: barang, ubah: {'penyedia[2].skala': non-kecil, paket.pagu: 2500000001}, karena: di atas batas tahun 2020}
- pemeriksaan: jenis-kontrak-bukan-untuk-jenis-ini
  salah: {kasus: barang, ubah: {isian.kontrak.jenis: waktu penugasan}}
  boleh: {kasus: konsultansi, ubah: {isian.kontrak.jenis: waktu penugasan}, karena: jasa konsultansi}
# ======== Alasan yang tidak ada bukan alasan: `salah` tidak mengisi apa yang dapat membenarkannya.
- pemeriksaan: harga-tidak-wajar-belum-diklarifikasi
  pokok: harga rendah tanpa tabel klarifikasi
  salah: {kasus: barang, ubah: &harga-rendah {'penyedia[2].penawaran.harga': 1800000000, 'penyedia[2].penawaran.harga_terkoreksi': 1800000000}, hapus: [isian.ba-klarifikasi-negosiasi.klarifikasi]}
  boleh:
    kasus: barang
    ubah: *harga-rendah
    hapus: [isian.ba-klarifikasi-negosiasi, isian.bahp, isian.ba-penetapan-pemenang, isian.sppbj, isian.kontrak]
    karena: klarifikasi masih akan dilakukan
- pemeriksaan: harga-tidak-wajar-belum-diklarifikasi
  pokok: harga rendah dengan klarifikasi setengah terisi
  salah: {kasus: barang, ubah: *harga-rendah, hapus: ['isian.ba-klarifikasi-negosiasi.klarifikasi[1].penjelasan']}
  boleh:
    kasus: barang
    ubah: {'penyedia[2].penawaran.harga_terkoreksi': 1800000000, isian.ba-klarifikasi-negosiasi.klarifikasi: [{hal: Kewajaran harga}]}
    karena: halnya sudah menyebut kewajaran
- pemeriksaan: tidak-lulus-tanpa-alasan
  pokok: tidak lulus pembuktian tanpa data kualifikasi
  salah: {kasus: barang, ubah: {'penyedia[3].pembuktian': {sesuai: false}}, hapus: ['penyedia[3].penawaran.peringkat']}
  boleh: {kasus: barang, ubah: {'penyedia[3].pembuktian': {sesuai: false, alasan: Izin usahanya habis}}, hapus: ['penyedia[3].penawaran.peringkat'], karena: alasannya ditulis}
- pemeriksaan: sppbj-sebelum-jawaban-sanggah
  pokok: jawaban sanggah tanpa tanggal
  salah: {kasus: barang, hapus: [isian.jawaban-sanggah.tanggal]}
  boleh: {kasus: barang, hapus: [isian.jawaban-sanggah.tanggal, isian.sppbj.tanggal], karena: SPPBJ juga belum bertanggal}
- pemeriksaan: sanggah-benar-tetapi-sppbj-terbit
  pokok: sanggah benar tanpa berita acara evaluasi
  salah: {kasus: barang, ubah: {isian.jawaban-sanggah.benar: true}, hapus: [isian.ba-evaluasi]}
  boleh: {kasus: barang, hapus: [isian.ba-evaluasi], karena: sanggahnya tidak benar}
- pemeriksaan: sanggah-benar-tetapi-sppbj-terbit
  pokok: evaluasi ulang tanpa tanggal
  salah: {kasus: barang, ubah: {isian.jawaban-sanggah.benar: true, isian.ba-evaluasi: [{tanggal: 2020-08-06}, {tempat: Ruang Pokja}]}}
  boleh: {kasus: barang, ubah: {isian.jawaban-sanggah.benar: true, isian.ba-evaluasi: [{tempat: Ruang Pokja}, {tanggal: 2020-08-24}]}, karena: evaluasi ulangnya bertanggal}
- pemeriksaan: hasil-pemilihan-dibantah-naskah-lain
  pokok: sanggah banding benar tanpa berita acara evaluasi
  salah: {kasus: sanggah-banding-dengan-naskah-lengkap, ubah: {isian.jawaban-sanggah-banding.benar: true}, hapus: [isian.ba-evaluasi]}
  boleh: {kasus: sanggah-banding-dengan-naskah-lengkap, hapus: [isian.ba-evaluasi], karena: sanggah bandingnya tidak benar}
- pemeriksaan: kontrak-melewati-tahun-anggaran
  pokok: adendum melewati tahun tanpa sebab
  salah: {kasus: jalan, ubah: {'isian.adendum-kontrak[2].selesai_baru': 2021-01-20}, hapus: ['isian.adendum-kontrak[2].sebab']}
  boleh: {kasus: jalan, ubah: {'isian.adendum-kontrak[2].selesai_baru': 2021-01-20}, karena: sebabnya pemberian kesempatan}
- pemeriksaan: waktu-dokumen-kualifikasi-kurang
  pokok: waktu dokumen kualifikasi tanpa jadwal
  salah: {kasus: konsultansi, ubah: {isian.pengumuman-prakualifikasi.unggah_selesai: 2020-06-30}, hapus: [isian.jadwal-pemilihan]}
  boleh: {kasus: konsultansi, ubah: {isian.pengumuman-prakualifikasi.unggah_selesai: 2020-07-01}, hapus: [isian.jadwal-pemilihan], karena: cukup bila dihitung dari hari pengumuman}
- pemeriksaan: adendum-berbeda-dari-usulan
  pokok: adendum tanpa usulan
  salah: {kasus: konsultansi, hapus: [isian.usulan-perubahan]}
  boleh: {kasus: barang, hapus: [isian.usulan-perubahan], karena: perubahan lainnya tidak memerlukan usulan}
- pemeriksaan: adendum-berbeda-dari-usulan
  pokok: usulan tanpa tabel perubahan
  salah: {kasus: konsultansi, hapus: [isian.usulan-perubahan.perubahan]}
  boleh: {kasus: konsultansi, hapus: [isian.usulan-perubahan.perubahan, isian.adendum.tanggal], karena: adendumnya masih konsep}
- pemeriksaan: jaminan-berakhir-sebelum-kontrak
  pokok: jaminan lain tanpa awal
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.kontrak.jaminan[1].mulai': 2020-06-20, 'isian.kontrak.jaminan[3]': {jenis: pelaksanaan, nomor: JP-2}}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.kontrak.jaminan[1].mulai': 2020-06-20, 'isian.kontrak.jaminan[3]': {jenis: pelaksanaan, nomor: JP-2, mulai: 2020-06-02}}, karena: jaminan lainnya sudah berlaku}
- pemeriksaan: nilai-jaminan-kurang
  pokok: jaminan uang muka kurang tanpa berita acaranya
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.kontrak.jaminan[2].nilai': 7920000}, hapus: [isian.ba-uang-muka]}
  boleh:
    kasus: kontrak-sampai-pembayaran
    ubah: {'isian.kontrak.jaminan[2].nilai': 40000000, 'isian.kontrak.jaminan[3]': {jenis: uang muka, nomor: JUM-2, nilai: 39200000}}
    hapus: [isian.ba-uang-muka]
    karena: kedua jaminan bersama-sama cukup
- pemeriksaan: nilai-jaminan-kurang
  pokok: jaminan lain tanpa nilai
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.kontrak.jaminan[1].nilai': 1000000, 'isian.kontrak.jaminan[3]': {jenis: pelaksanaan, nomor: JP-2}}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.kontrak.jaminan[1].nilai': 1000000, 'isian.kontrak.jaminan[3]': {jenis: pelaksanaan, nomor: JP-2, nilai: 19800000}}, karena: jaminan lainnya cukup}
- pemeriksaan: jaminan-perlu-dipastikan
  pokok: surat kedua kepada penerbit tanpa jawaban
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {'isian.surat-jaminan[2].jawaban_penerbit': belum dijawab, 'isian.surat-jaminan[3]': {tanggal: 2020-06-10, nomor_jaminan: JUM-0000202}}}
  boleh:
    kasus: kontrak-sampai-pembayaran
    ubah: {'isian.surat-jaminan[2].jawaban_penerbit': belum dijawab, 'isian.surat-jaminan[3]': {tanggal: 2020-06-10, nomor_jaminan: JUM-0000202, jawaban_penerbit: benar}}
    karena: surat kedua dijawab benar
- pemeriksaan: jaminan-tidak-benar
  pokok: jaminan tidak benar tanpa tabel jaminan
  salah:
    kasus: kontrak-sampai-pembayaran
    ubah: {isian.surat-jaminan: &jaminan-palsu [{tanggal: 2020-05-28, jawaban_penerbit: tidak benar, jenis: pelaksanaan, nomor_jaminan: JP-0000202, nilai: 19800000}]}
    hapus: [isian.kontrak.jaminan, isian.ba-uang-muka]
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {isian.surat-jaminan: *jaminan-palsu}, hapus: [isian.kontrak.jaminan, isian.ba-uang-muka, isian.kontrak.tanggal], karena: kontraknya belum ditandatangani}
- pemeriksaan: jaminan-tidak-benar
  pokok: jaminan pengganti tanpa nilai
  salah: {kasus: kontrak-sampai-pembayaran, ubah: {isian.surat-jaminan: *jaminan-palsu, 'isian.kontrak.jaminan[3]': {jenis: pelaksanaan, nomor: JP-2}}}
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {isian.surat-jaminan: *jaminan-palsu, 'isian.kontrak.jaminan[3]': {jenis: pelaksanaan, nomor: JP-2, nilai: 19800000}}, karena: penggantinya cukup}
- pemeriksaan: kontrak-kritis-tanpa-peringatan
  pokok: surat peringatan tanpa tanggal
  salah: {kasus: jalan, hapus: [isian.surat-peringatan.tanggal]}
  boleh: {kasus: jalan, karena: peringatannya bertanggal}
- pemeriksaan: adendum-belum-selaras
  pokok: jaminan uang muka lain tanpa akhir
  salah:
    kasus: kontrak-sampai-pembayaran
    ubah: {isian.adendum-kontrak: &diperpanjang {tanggal: 2020-08-19, sebab: perubahan jadwal, selesai_baru: 2020-10-15}, 'isian.kontrak.jaminan[3]': {jenis: uang muka, nomor: JUM-2}}
  boleh:
    kasus: kontrak-sampai-pembayaran
    ubah: {isian.adendum-kontrak: *diperpanjang, 'isian.kontrak.jaminan[3]': {jenis: uang muka, nomor: JUM-2, selesai: 2020-10-29}}
    karena: jaminannya diperpanjang
- pemeriksaan: masa-pemeliharaan-kurang
  pokok: masa pemeliharaan tanpa lingkup
  salah: {kasus: jalan, ubah: {isian.kontrak.pemeliharaan_hari: 150}, hapus: [isian.kontrak.lingkup, isian.pengumuman-tender.uraian_singkat]}
  boleh: {kasus: jalan, ubah: {isian.kontrak.pemeliharaan_hari: 180}, hapus: [isian.kontrak.lingkup, isian.pengumuman-tender.uraian_singkat], karena: cukup bagi pekerjaan apa pun}
- pemeriksaan: pembayaran-melebihi-kemajuan
  pokok: pembayaran tanpa kemajuan yang tercatat
  salah:
    kasus: kontrak-sampai-pembayaran
    ubah: {isian.ba-pembayaran: [{tanggal: 2020-07-22, persen: 60}]}
    hapus: &tanpa-pemeriksaan [isian.bast, isian.ba-pemeriksaan-hasil, isian.perhitungan-denda, isian.penyerahan-ke-pa, isian.ba-pemeriksaan-termin, fakta.hasil_sesuai, fakta.administrasi_sesuai]
  boleh: {kasus: kontrak-sampai-pembayaran, ubah: {isian.ba-pembayaran: [{persen: 60}]}, hapus: *tanpa-pemeriksaan, karena: pembayarannya masih konsep}
- pemeriksaan: pembayaran-tidak-mengikuti-adendum
  pokok: adendum pembetulan tanpa tanggal
  salah:
    kasus: kontrak-sampai-pembayaran
    ubah:
      isian.adendum-kontrak:
        - &rekening-sebagai-teks {tanggal: 2020-08-14, sebab: administrasi, perubahan: [{hal: Nomor rekening, semula: '1', menjadi: '222', mengubah: rekening penyedia}]}
        - {sebab: administrasi, rekening_baru: {bank: Bank Contoh, nomor: '222'}}
  boleh:
    kasus: kontrak-sampai-pembayaran
    ubah: {isian.adendum-kontrak: [*rekening-sebagai-teks, {tanggal: 2020-08-18, sebab: administrasi, rekening_baru: {bank: Bank Contoh, nomor: '222'}}]}
    karena: adendum kedua mengganti rekeningnya sebelum pembayaran
