# Pajak atas satu pembayaran, untuk setiap naskah yang menulis `pajak: {sertakan: pajak}` (docs/hukum/pajak.md).
# Di atas baris itu naskah menurunkan:
#   jumlah_pembayaran     termasuk PPN
#   tanggal_penyerahan    serah terima, atau pembayaran bila lebih dahulu
#   ppn_menurut_kontrak   1: kontrak sudah menyatakan PPN dalam harganya; 0: status PKP penyedia ditanyakan
#
# kepastian   naskah: dibaca dari peraturannya; sekunder: dari ulasan; asumsi: belum dicocokkan dengan sumber.
#             Selain `naskah`, dilaporkan sebagai asumsi oleh pemeriksaan `pajak-berdasarkan-asumsi`.
# Jenis belanjanya ada dalam belanja.yaml. Kantor menulis yang berbeda dalam isian/bagian/pajak.yaml miliknya.

isian:
  cara_pembayaran: {judul: dibayar langsung (LS) atau dari uang persediaan (UP), tipe: pilihan, pilihan: [LS, UP, kartu kredit pemerintah]}
  pemungut_pajak: {judul: pemungut pajak, tipe: pilihan, pilihan: [bendahara, lokapasar]}
  tanggal_faktur: {judul: tanggal PPN terutang menurut faktur pajak, tipe: tanggal}
  perlakuan_ppn: {judul: perlakuan PPN, tipe: pilihan, pilihan: [tarif umum, barang mewah, tanpa PPN, sebanding kontrak, menurut faktur]}
  ppn_faktur: {judul: PPN menurut faktur pajak penyedia, tipe: rupiah, wajib: false}
  ppn: {judul: PPN yang dipungut, tipe: rupiah}
  jenis_pph: {judul: jenis PPh, tipe: pilihan, pilihan: [PPh Pasal 21, PPh Pasal 22, PPh Pasal 23, PPh Pasal 4 ayat (2), PPh Pasal 15]}
  perlakuan_pph: {judul: perlakuan PPh, tipe: pilihan, pilihan: [tarif umum, surat keterangan UMKM, surat keterangan bebas, tanpa NPWP]}
  pph_persen: {judul: tarif PPh dalam persen, tipe: bilangan}
  pph: {judul: PPh yang dipungut, tipe: rupiah}
  # Tidak dihitung di sini: diketik bila bendahara memotongnya.
  ppnbm: {judul: PPnBM yang dipungut, tipe: rupiah, wajib: false}
  pajak_daerah: {judul: pajak daerah yang dipotong, tipe: rupiah, wajib: false}
  pajak_daerah_persen: {judul: pajak daerah dalam persen dari jumlah yang dibayar, tipe: bilangan, wajib: false}
  alasan_pajak: {judul: alasan pajak berbeda dari tabel, tipe: teks}

turunan:
  tahun_ditinjau: {judul: tahun tabel pajak terakhir ditinjau, pakai: {yang_ada: [2026]}}
  tahun_pajak: {tahun: {dari: tanggal}}
  belum_ditinjau: # kantor mencatat tinjauannya sendiri sebagai `pajak_ditinjau` dalam profil
    tabel:
      baris:
        - {bila: {pajak_ditinjau: {ada: ya}, tahun_pajak: {ada: ya, sampai: pajak_ditinjau}}, maka: 0}
        - {bila: {tahun_pajak: {ada: ya, di_atas: tahun_ditinjau}}, maka: 1}
        - maka: 0
  lewat_katalog:
    tabel:
      baris:
        - {bila: {metode: {ada: ya, sama: [e-purchasing]}}, maka: 1}
        - {bila: {metode_pemilihan: {ada: ya, kata: [purchasing, epurchasing, katalog, daring]}}, maka: 1}
        - maka: 0
  cara_lazim: {menurut: {nilai: ppn_menurut_kontrak, isi: {"1": LS}, lain: UP}}
  cara_pembayaran: # ditanyakan bila menentukan pemungutnya
    tabel:
      baris:
        - {bila: {pemungut_pajak: {ada: tidak}, lewat_katalog: 0}, maka: "{cara_lazim}"}
        - {bila: {pemungut_pajak: {ada: ya, sama: [bendahara]}}, maka: "{cara_lazim}"}
        - {bila: {pemungut_pajak: {ada: ya}, jumlah_pembayaran: {di_atas: 50000000}}, maka: LS} # di atas batas kuitansi
  pemungut_pajak:
    tabel:
      baris:
        - {bila: {metode: {ada: ya, sama: [e-purchasing]}, cara_pembayaran: {selain: [LS]}}, maka: lokapasar}
        # Metode pemilihan yang ditulis dengan kata-kata sendiri tidak menyatakan apakah belanjanya lewat lokapasar.
        - {bila: {lewat_katalog: 1, cara_pembayaran: {selain: [LS]}}, maka: lokapasar, menduga: {pemungut_pajak: lokapasar}}
        - bila:
            metode_pemilihan: {ada: ya, selain: [Pengadaan Langsung, Penunjukan Langsung, Tender, Tender Cepat, Seleksi, Swakelola]}
            cara_pembayaran: {selain: [LS]}
          maka: bendahara
          menduga: {pemungut_pajak: bendahara}
        - maka: bendahara
  oleh_lokapasar: # hanya pada uang persediaan: Pasal 4 ayat (1) huruf e angka 1 butir h PMK 51/2025
    tabel: {baris: [{bila: {pemungut_pajak: lokapasar, cara_pembayaran: {selain: [LS]}}, maka: 1}, {maka: 0}]}

  # ======== PPN dalam harga: tarifnya mengikuti penyerahan, bukan tanggal kontrak (Pasal 11 UU PPN)
  tanggal_faktur: {pakai: {yang_ada: [tanggal_penyerahan]}}
  hari_tarif: {pakai: {yang_ada: [tanggal_faktur]}}
  tarif: {sertakan: tarif-ppn}
  perlakuan_ppn_lalu: {kalimat: {bunyi: "-"}} # naskah yang mengikuti pembayaran terdahulu menggantinya
  perlakuan_ppn:
    tabel:
      baris:
        - {bila: {perlakuan_ppn_lalu: {ada: ya, selain: ["-"]}}, maka: "{perlakuan_ppn_lalu}"}
        - {bila: {pemenang.pkp: {ada: ya, sama: [tidak]}}, maka: tanpa PPN}
        - {bila: {belanja.aturan_ppn.bebas: 1}, maka: tanpa PPN}
        - {bila: {kontrak.ppn: {ada: ya, sampai: 0}}, maka: tanpa PPN}
        - {bila: {kontrak.ppn: {bukan: kontrak.ppn_umum, toleransi: 1000}}, maka: sebanding kontrak}
        - {bila: {ppn_menurut_kontrak: 1}, maka: tarif umum}
        - {bila: {pemenang.pkp: ya, belanja.menurut_faktur: 1}, maka: menurut faktur}
        - {bila: {pemenang.pkp: ya}, maka: tarif umum}
  harga_kontrak: {nilai: kontrak.nilai dikurangi kontrak.ppn}
  persen_kontrak: {nilai: kontrak.ppn kali 100 dibagi harga_kontrak, desimal: 12, bila_pembagi_nol: 0}
  tarif_ppn:
    judul: tarif PPN
    tabel:
      baris:
        - bila: {perlakuan_ppn: tanpa PPN}
          maka: {persen: 0, sumber: "{belanja.aturan_ppn.sumber}", kepastian: "{belanja.aturan_ppn.kepastian}"}
        - bila: {perlakuan_ppn: menurut faktur}
          maka: {persen: 0, sumber: faktur pajak penyedia, kepastian: naskah}
        - bila: {perlakuan_ppn: sebanding kontrak}
          maka: {persen: "{persen_kontrak}", sumber: PPN dalam kontrak, kepastian: naskah}
        - bila: {perlakuan_ppn: barang mewah, hari_tarif: {sejak: 2025-01-01}}
          maka: {persen: 12, sumber: Pasal 2 PMK 131/2024, kepastian: naskah}
        - maka: {persen: "{aturan_ppn.persen}", sumber: "{aturan_ppn.sumber}", kepastian: "{aturan_ppn.kepastian}"}
  bagian_ppn: {nilai: tarif_ppn.persen kali 1000000 dibagi (100 + tarif_ppn.persen), desimal: 12} # per sejuta rupiah
  ppn_hitungan:
    judul: PPN terutang
    nilai: terbesar ((jumlah_pembayaran dikurangi ppnbm) kali bagian_ppn dibagi 1000000) dan 0
    bulat_seperti: [jumlah_pembayaran, ppnbm]
  ppn_terutang:
    judul: PPN terutang
    tabel:
      baris:
        - {bila: {perlakuan_ppn: {ada: ya, sama: [menurut faktur]}, ppn_faktur: {ada: ya}}, maka: "{ppn_faktur}"}
        - {bila: {perlakuan_ppn: {ada: tidak}}, maka: "{ppn_hitungan}"}
        - {bila: {perlakuan_ppn: {selain: [menurut faktur]}}, maka: "{ppn_hitungan}"}

  # ======== belanja kecil: diukur dari seluruh transaksi, karena termin adalah pembayaran yang dipecah
  batas_belanja_kecil: {pakai: {yang_ada: [2000000]}}
  transaksi: {pakai: {yang_ada: [kontrak.nilai, jumlah_pembayaran]}}
  transaksi_tanpa_ppn: {nilai: transaksi kali 100 dibagi (100 + tarif_ppn.persen), bulat_seperti: [transaksi, tarif_ppn.persen]}
  belanja_kecil:
    tabel:
      baris:
        - {bila: {transaksi: {sampai: batas_belanja_kecil}}, maka: 1} # PKP atau bukan, jadi itu tidak ditanyakan
        - {bila: {transaksi_tanpa_ppn: {sampai: batas_belanja_kecil}}, maka: 1}
        - maka: 0

  # ======== PPN yang dipungut kantor
  pungutan_ppn:
    judul: pemungutan PPN
    tabel:
      baris:
        - bila: {belanja.aturan_ppn.bebas: 1, perlakuan_ppn: tanpa PPN}
          maka: {dipungut: 1, sumber: tidak ada PPN, kepastian: naskah}
        - bila: {oleh_lokapasar: 1}
          maka: {dipungut: 0, sumber: "sudah dipungut lokapasar, Pasal 7 PMK 58/2022", kepastian: naskah}
        - bila: {cara_pembayaran: kartu kredit pemerintah, tanggal: {sejak: 2022-05-01}}
          maka: {dipungut: 0, sumber: "kartu kredit pemerintah, Pasal 18 ayat (1) PMK 231/2019 jo. PMK 59/2022", kepastian: naskah}
        - bila: {belanja.jenis: telekomunikasi}
          maka: {dipungut: 0, sumber: "jasa perusahaan telekomunikasi, Pasal 18 ayat (1) PMK 231/2019", kepastian: naskah}
        - bila: {belanja.jenis: bahan bakar minyak, transaksi: {di_atas: batas_belanja_kecil}} # pasalnya menyebut Pertamina dan anak usahanya, tidak menyebut SPBU
          maka: {dipungut: 0, sumber: "bahan bakar minyak dari Pertamina, Pasal 18 ayat (1) PMK 231/2019", kepastian: asumsi}
        - bila: {belanja_kecil: 1, tanggal: {sejak: 2022-05-01}}
          maka: {dipungut: 0, sumber: "belanja kecil yang tidak dipecah, Pasal 18 ayat (1) PMK 231/2019 jo. PMK 59/2022", kepastian: naskah}
        - bila: {belanja_kecil: 1, tanggal: {sejak: 2020-04-01}}
          maka: {dipungut: 0, sumber: "belanja kecil yang tidak dipecah, Pasal 18 ayat (1) PMK 231/2019", kepastian: naskah}
        - bila: {transaksi: {sampai: 1000000}}
          maka: {dipungut: 0, sumber: "belanja kecil yang tidak dipecah, KMK 563/2003", kepastian: asumsi}
        - maka: {dipungut: 1, sumber: PMK 231/2019, kepastian: naskah}
  ppn_tabel: {judul: PPN menurut tabel, nilai: 1 kali ppn_terutang kali pungutan_ppn.dipungut}
  ppn: {pakai: {yang_ada: [ppn_tabel]}}
  ppn_dalam_harga:
    judul: PPN dalam harga
    tabel: {baris: [{bila: {pungutan_ppn.dipungut: 1}, maka: "{ppn}"}, {maka: "{ppn_terutang}"}]}
  pajak_daerah_bertarif: {nilai: jumlah_pembayaran kali pajak_daerah_persen dibagi 100, bulat_seperti: [jumlah_pembayaran]}
  pajak_daerah: {tabel: {baris: [{bila: {pajak_daerah_persen: {ada: ya}}, maka: "{pajak_daerah_bertarif}"}]}}
  dasar_ppn: {judul: dasar PPN, nilai: terbesar (jumlah_pembayaran dikurangi ppn_dalam_harga dikurangi ppnbm) dan 0} # untuk rekap
  dasar_pajak:
    judul: dasar pengenaan pajak
    nilai: terbesar (jumlah_pembayaran dikurangi ppn_dalam_harga dikurangi ppnbm dikurangi pajak_daerah) dan 0

  # ======== PPh: tarifnya mengikuti tanggal pembayaran
  objek_pph:
    tabel:
      baris:
        - {bila: {belanja.jenis: jasa biasa, jenis_paket: konsultansi, konsultansi_konstruksi: ya}, maka: konsultansi konstruksi}
        - maka: "{belanja.objek}"
  bentuk_penyedia:
    tabel:
      baris:
        # Nama hanya memberi dugaan: “S.Pt.” pun cocok. Di lokapasar kantor tidak memotong PPh, jadi itu tidak ditanyakan.
        - bila: {pemenang.perorangan: {ada: tidak}, pemenang.nama: {kata: &badan [PT, CV, Firma, Koperasi, Yayasan, Perum, Perumda]}, oleh_lokapasar: {ada: ya, sama: [1]}}
          maka: badan
        - bila: {pemenang.perorangan: {ada: tidak}, pemenang.nama: {kata: *badan}}
          maka: badan
          menduga: {pemenang.perorangan: tidak}
        - {bila: {pemenang.perorangan: ya}, maka: perorangan}
        - maka: badan
  status_penyedia: {tabel: {baris: [{bila: {pemenang.status_pph: {ada: ya}}, maka: "{pemenang.status_pph}"}, {maka: tarif umum}]}}
  perlakuan_pph: {pakai: {yang_ada: [status_penyedia]}}
  tarif_umkm: # Pasal 56 ayat (3) PP 55/2022: bukan untuk pekerjaan bebas, atau penghasilan yang sudah final
    tabel:
      baris:
        - {bila: {perlakuan_pph: {selain: [surat keterangan UMKM]}}, maka: tidak diminta}
        - {bila: {objek_pph: [konstruksi, konsultansi konstruksi, bangunan, honorarium]}, maka: tidak berlaku}
        - {bila: {jenis_paket: konsultansi, bentuk_penyedia: perorangan}, maka: tidak berlaku}
        - {bila: {belanja.jenis: kesenian atau hiburan, bentuk_penyedia: perorangan}, maka: tidak berlaku}
        - maka: berlaku
  jenis_pph_tabel:
    tabel:
      baris:
        - {bila: {tarif_umkm: berlaku}, maka: PPh Pasal 4 ayat (2)}
        - {bila: {objek_pph: barang}, maka: PPh Pasal 22}
        - {bila: {objek_pph: [konstruksi, konsultansi konstruksi, bangunan]}, maka: PPh Pasal 4 ayat (2)}
        - {bila: {objek_pph: honorarium}, maka: PPh Pasal 21}
        - {bila: {belanja.jenis: jasa carter kapal atau pesawat}, maka: PPh Pasal 15}
        - {bila: {objek_pph: jasa, bentuk_penyedia: perorangan}, maka: PPh Pasal 21}
        - maka: PPh Pasal 23
  jenis_pph: {pakai: {yang_ada: [jenis_pph_tabel]}}
  golongan_konstruksi:
    tabel:
      baris:
        - {bila: {jenis_pph: [PPh Pasal 21, PPh Pasal 22, PPh Pasal 23, PPh Pasal 15]}, maka: bukan}
        - {bila: {objek_pph: {selain: [konstruksi, konsultansi konstruksi]}}, maka: bukan}
        - {bila: {objek_pph: konsultansi konstruksi, pemenang.sertifikat_konstruksi: ya}, maka: konsultan bersertifikat}
        - {bila: {objek_pph: konsultansi konstruksi}, maka: konsultan tanpa sertifikat}
        - {bila: {pemenang.sertifikat_konstruksi: tidak}, maka: pelaksana tanpa sertifikat}
        - {bila: {pemenang.perorangan: {ada: ya, sama: [ya]}, tanggal: {sejak: 2022-02-21}}, maka: pelaksana kecil} # Pasal 3 ayat (1) huruf a PP 9/2022
        - {bila: {pemenang.skala: non-kecil}, maka: pelaksana non-kecil}
        - maka: pelaksana kecil
  # Upah dan suku cadang yang dirinci dalam tagihan bukan dasar PPh jasa (Pasal 1 ayat (3) PMK 141/2015); setiap pembayaran menanggung bagiannya.
  tagihan_dirinci:
    tabel:
      baris:
        - bila: {belanja.jenis: [tenaga kerja dengan imbalan jasa, perbaikan dengan suku cadang, jasa biro perjalanan], jenis_pph: [PPh Pasal 21, PPh Pasal 23]}
          maka: 1
        - maka: 0
  bagian_jasa:
    nilai: terkecil (jumlah_pembayaran kali belanja.imbalan_jasa dibagi transaksi) dan dasar_pajak
    bulat_seperti: [jumlah_pembayaran, transaksi]
    bila_pembagi_nol: 0
  dasar_pph: {judul: dasar PPh, tabel: {baris: [{bila: {tagihan_dirinci: 1}, maka: "{bagian_jasa}"}, {maka: "{dasar_pajak}"}]}}
  nilai_bahan: {nilai: transaksi_tanpa_ppn dikurangi belanja.imbalan_jasa}
  aturan_pph_22:
    tabel:
      baris:
        - bila: {tanggal: {ada: ya, sebelum: 2020-04-01}}
          maka: {tarif: PMK 34/2017, kecuali: PMK 34/2017, kepastian: sekunder}
        - bila: {tanggal: {ada: ya, sebelum: 2025-08-01}}
          maka: {tarif: Pasal 12 PMK 231/2019, kecuali: Pasal 12 ayat (2) PMK 231/2019, kepastian: naskah}
        - maka: {tarif: Pasal 3 ayat (1) huruf b PMK 51/2025, kecuali: Pasal 4 ayat (1) huruf e PMK 51/2025, kepastian: naskah}
  bebas_pph_22:
    tabel:
      baris:
        - {bila: {belanja.jenis: [bahan bakar minyak, "pelumas, gas, atau benda pos", air atau listrik, beras atau gabah]}, maka: "{belanja.jenis}"}
        - {bila: {belanja_kecil: 1}, maka: belanja kecil yang tidak dipecah}
        - {bila: {tagihan_dirinci: 1, nilai_bahan: {sampai: batas_belanja_kecil}}, maka: belanja kecil yang tidak dipecah}
        - {bila: {cara_pembayaran: kartu kredit pemerintah}, maka: kartu kredit pemerintah}
        - {bila: {perlakuan_pph: surat keterangan bebas}, maka: surat keterangan bebas}
        - {bila: {belanja.dari_bos: 1}, maka: dana BOS atau BOP}
        - maka: "-"
  ber_npwp: # NIK berlaku sebagai NPWP orang pribadi: Pasal 2 ayat (1a) UU KUP jo. UU 7/2021
    tabel: {baris: [{bila: {perlakuan_pph: tanpa NPWP}, maka: 0}, {bila: {pemenang.npwp: {selain: ["-"]}}, maka: 1}]}
  tarif_pph_22:
    tabel:
      baris:
        - bila: {bebas_pph_22: {selain: ["-"]}}
          maka: {persen: 0, sumber: "{bebas_pph_22}, {aturan_pph_22.kecuali}", kepastian: "{aturan_pph_22.kepastian}"}
        - bila: {ber_npwp: 0}
          maka: {persen: 3, sumber: "dua kali tarif umum, Pasal 22 ayat (3) UU PPh", kepastian: naskah}
        - maka: {persen: "1,5", sumber: "{aturan_pph_22.tarif}", kepastian: "{aturan_pph_22.kepastian}"}
  tarif_pph: # tanpa baris yang cocok, seperti pada PPh Pasal 21 dan 15, tarifnya diketik
    judul: tarif PPh
    tabel:
      baris:
        - bila: {oleh_lokapasar: 1}
          maka: {persen: 0, sumber: "lokapasar sudah memungut PPh Pasal 22 sebesar 0,5%, Pasal 5 PMK 58/2022", kepastian: naskah}
        - bila: {tarif_umkm: berlaku, objek_pph: barang, belanja_kecil: 1, tanggal: {sejak: 2022-12-20}} # Pasal 8 PMK 164/2023 dapat dibaca lain
          maka: {persen: "0,5", sumber: "final, juga atas belanja kecil, Pasal 62 ayat (3) PP 55/2022", kepastian: asumsi}
        - bila: {tarif_umkm: berlaku, tanggal: {sejak: 2022-12-20}}
          maka: {persen: "0,5", sumber: "final, Pasal 62 ayat (3) PP 55/2022", kepastian: naskah}
        - bila: {tarif_umkm: berlaku}
          maka: {persen: "0,5", sumber: "final, PP 23/2018", kepastian: sekunder}
        - bila: {jenis_pph: PPh Pasal 22}
          maka: {persen: "{tarif_pph_22.persen}", sumber: "{tarif_pph_22.sumber}", kepastian: "{tarif_pph_22.kepastian}"}
        - bila: {jenis_pph: PPh Pasal 4 ayat (2), objek_pph: bangunan}
          maka: {persen: 10, sumber: "final, Pasal 4 ayat (1) PP 34/2017", kepastian: naskah}
        - bila: {golongan_konstruksi: konsultan bersertifikat, tanggal: {sejak: 2022-02-21}}
          maka: {persen: "3,5", sumber: "final, Pasal 3 ayat (1) PP 9/2022", kepastian: naskah}
        - bila: {golongan_konstruksi: pelaksana kecil, tanggal: {sejak: 2022-02-21}}
          maka: {persen: "1,75", sumber: "final, Pasal 3 ayat (1) PP 9/2022", kepastian: naskah}
        - bila: {golongan_konstruksi: pelaksana non-kecil, tanggal: {sejak: 2022-02-21}}
          maka: {persen: "2,65", sumber: "final, Pasal 3 ayat (1) PP 9/2022", kepastian: naskah}
        - bila: {golongan_konstruksi: konsultan bersertifikat}
          maka: {persen: 4, sumber: "final, PP 51/2008", kepastian: naskah}
        - bila: {golongan_konstruksi: pelaksana kecil}
          maka: {persen: 2, sumber: "final, PP 51/2008", kepastian: naskah}
        - bila: {golongan_konstruksi: pelaksana non-kecil}
          maka: {persen: 3, sumber: "final, PP 51/2008", kepastian: naskah}
        - bila: {golongan_konstruksi: konsultan tanpa sertifikat}
          maka: {persen: 6, sumber: "final, PP 51/2008 beserta perubahannya", kepastian: naskah}
        - bila: {golongan_konstruksi: pelaksana tanpa sertifikat}
          maka: {persen: 4, sumber: "final, PP 51/2008 beserta perubahannya", kepastian: naskah}
        - bila: {perlakuan_pph: surat keterangan bebas}
          maka: {persen: 0, sumber: surat keterangan penyedia, kepastian: naskah}
        - bila: {jenis_pph: PPh Pasal 23, ber_npwp: 0}
          maka: {persen: 4, sumber: Pasal 23 ayat (1a) UU PPh jo. UU 36/2008, kepastian: naskah}
        - bila: {jenis_pph: PPh Pasal 23}
          maka: {persen: 2, sumber: Pasal 23 ayat (1) huruf c UU PPh jo. UU 36/2008, kepastian: naskah}
  pph_persen:
    tabel:
      baris:
        - {bila: {kontrak.pph_diketik: {ada: ya}, oleh_lokapasar: 0}, maka: "{kontrak.pph_diketik}"}
        - maka: "{tarif_pph.persen}"
  dasar_bahan: {nilai: dasar_pajak dikurangi dasar_pph}
  pph_atas_bahan: {nilai: dasar_bahan kali tarif_pph_22.persen dibagi 100, bulat_seperti: [dasar_bahan]}
  pph_bahan:
    judul: PPh Pasal 22 atas suku cadang
    tabel: {baris: [{bila: {belanja.jenis: perbaikan dengan suku cadang, tagihan_dirinci: 1, oleh_lokapasar: 0}, maka: "{pph_atas_bahan}"}, {maka: 0}]}
  jenis_pph_bahan: {kalimat: {bunyi: PPh Pasal 22}}
  pph_pokok: {nilai: dasar_pph kali pph_persen dibagi 100, bulat_seperti: [dasar_pph]}
  pph_hitungan: {judul: PPh menurut tarifnya, nilai: pph_pokok + pph_bahan}
  pph: {pakai: {yang_ada: [pph_hitungan]}}
  jumlah_pajak: {judul: jumlah pajak, nilai: ppn + pph + ppnbm + pajak_daerah}
  sesudah_pajak: {nilai: terbesar (jumlah_pembayaran dikurangi jumlah_pajak) dan 0}

  # ======== bea meterai
  bermeterai:
    judul: perlunya meterai
    tabel:
      baris:
        - {bila: {jumlah_pembayaran: {sampai: 250000}}, maka: 0} # PP 24/2000: asumsi
        - {bila: {jumlah_pembayaran: {sampai: 5000000}, tanggal: {sejak: 2021-01-01}}, maka: 0} # Pasal 3 ayat (2) huruf g UU 10/2020
        - maka: 1

  # ======== yang dicetak naskah, blok keterangan_pajak, dan salinan kantor atas blok itu
  pph_kedua: {judul: PPh atas suku cadang, tabel: {baris: [{bila: {pph_bahan: {di_atas: 0}}, maka: "{jenis_pph_bahan}"}]}}
  asal_ppn:
    tabel:
      baris:
        - {bila: {ppn: {bukan: ppn_tabel, toleransi: 100}}, maka: diubah}
        - {bila: {ppn: {ada: ya}, perlakuan_ppn: {ada: tidak}}, maka: tidak dirinci}
        - maka: tabel
  asal_pph:
    tabel:
      baris:
        - {bila: {jenis_pph: {bukan: jenis_pph_tabel}}, maka: diubah}
        - {bila: {pph_persen: {bukan: tarif_pph.persen}}, maka: diubah}
        - {bila: {pph: {bukan: pph_hitungan, toleransi: 100}}, maka: diubah}
        - {bila: {tarif_pph.persen: {ada: ya}}, maka: tabel}
        - {bila: {pph: {ada: ya}}, maka: diketik}
        - maka: belum ada
  sebut_tarif_pph:
    tabel:
      baris:
        - {bila: {pph: {ada: ya}, pph_hitungan: {ada: tidak}}, maka: 0}
        - {bila: {pph: {bukan: pph_hitungan, toleransi: 100}}, maka: 0}
        - maka: 1
  sebut_pkp:
    tabel:
      baris:
        - {bila: {pemenang.pkp: {ada: ya, sama: [tidak]}, ppn: {ada: ya, di_atas: 0}}, maka: 0} # statusnya mungkin sudah berubah
        - {bila: {pemenang.pkp: {ada: ya}}, maka: 1}
        - {bila: {asal_ppn: tabel, perlakuan_ppn: {ada: tidak}, belanja.jenis: {ada: ya}}, maka: 1}
        - maka: 0
  sebut_perorangan:
    tabel:
      baris:
        - {bila: {pemenang.perorangan: {ada: ya}}, maka: 1}
        - {bila: {objek_pph: {ada: ya, sama: [jasa]}, jenis_pph: {ada: tidak}}, maka: 1}
        - maka: 0
  sebut_sertifikat:
    tabel:
      baris:
        - {bila: {asal_pph: [diketik, diubah], golongan_konstruksi: {ada: tidak}}, maka: 0}
        - {bila: {objek_pph: {ada: ya, kata: [konstruksi]}, oleh_lokapasar: 0}, maka: 1}
        - maka: 0
  sebut_npwp: # pajak disetor atas nomor ini
    tabel:
      baris:
        - {bila: {pemenang.npwp: {ada: ya}}, maka: 1}
        - {bila: {perlakuan_pph: tanpa NPWP}, maka: 0}
        - {bila: {pph: {ada: ya, sampai: 0}, ppn: {ada: ya, sampai: 0}}, maka: 0}
        - maka: 1
  sebut_bos:
    tabel:
      baris:
        - {bila: {belanja.dana_bos: {ada: ya}}, maka: 1}
        - {bila: {jenis_pph: {ada: ya, selain: [PPh Pasal 22]}}, maka: 0}
        - {bila: {belanja.dugaan_bos: 1, belanja_kecil: 0, bebas_pph_22: {ada: tidak}}, maka: 1}
        - maka: 0
  lokapasar_ditolak: {tabel: {baris: [{bila: {pemungut_pajak: {ada: ya, sama: [lokapasar]}, cara_pembayaran: {ada: ya, sama: [LS]}}, maka: 1}, {maka: 0}]}}
  status_diubah: {tabel: {baris: [{bila: {perlakuan_pph: {bukan: status_penyedia}}, maka: 1}, {maka: 0}]}}

  # ======== untuk peninjau, dan tidak dicetak: keterangan yang menentukan tarifnya
  catatan_tinjauan:
    judul: dasar perhitungan pajak
    tabel:
      semua: true
      baris:
        - {bila: {belanja.jenis: {ada: ya}}, maka: "Untuk perhitungan pajak, belanja ini digolongkan sebagai {belanja.jenis}."}
        - {bila: {belanja.dana_bos: {ada: ya, sama: [ya]}}, maka: Belanja ini dibiayai dari dana BOS atau BOP.}
        - {bila: {belanja.dana_bos: {ada: ya, sama: [tidak]}}, maka: Belanja ini tidak dibiayai dari dana BOS atau BOP.}
        - bila: {cara_pembayaran: {ada: ya}, pemungut_pajak: {ada: ya}, lokapasar_ditolak: {ada: ya, sama: [0]}}
          maka: "Pembayaran dilakukan dengan mekanisme {cara_pembayaran}, dan pemungut pajaknya adalah {pemungut_pajak}."
        - bila: {lokapasar_ditolak: {ada: ya, sama: [1]}}
          maka: "Pembayaran dilakukan dengan mekanisme LS, dan pemungut pajaknya adalah bendahara."
        - bila: {sebut_pkp: {ada: ya, sama: [1]}, pemenang.pkp: {ada: ya, sama: [ya]}}
          maka: Penyedia berstatus Pengusaha Kena Pajak.
        - bila: {sebut_pkp: {ada: ya, sama: [1]}, pemenang.pkp: {ada: ya, sama: [tidak]}}
          maka: Penyedia tidak berstatus Pengusaha Kena Pajak.
        - bila: {jenis_paket: {ada: ya, sama: [konsultansi]}, konsultansi_konstruksi: {ada: ya, sama: [ya]}}
          maka: Pekerjaan ini termasuk jasa konsultansi konstruksi.
        - bila: {jenis_paket: {ada: ya, sama: [konsultansi]}, konsultansi_konstruksi: {ada: ya, sama: [tidak]}}
          maka: Pekerjaan ini tidak termasuk jasa konsultansi konstruksi.
        - {bila: {pemenang.perorangan: {ada: ya, sama: [ya]}}, maka: Penyedia adalah orang perorangan.}
        - {bila: {pemenang.perorangan: {ada: ya, sama: [tidak]}}, maka: Penyedia bukan orang perorangan.}
        - bila: {sebut_sertifikat: {ada: ya, sama: [1]}, pemenang.sertifikat_konstruksi: {ada: ya, sama: [ya]}}
          maka: Penyedia memiliki sertifikat jasa konstruksi.
        - bila: {sebut_sertifikat: {ada: ya, sama: [1]}, pemenang.sertifikat_konstruksi: {ada: ya, sama: [tidak]}}
          maka: Penyedia tidak memiliki sertifikat jasa konstruksi.
        - bila: {sebut_sertifikat: {ada: ya, sama: [1]}, jenis_paket: {ada: ya, sama: [konstruksi]}, pemenang.sertifikat_konstruksi: {ada: ya, sama: [ya]}, pemenang.skala: {ada: ya}}
          maka: "Penyedia berskala usaha {pemenang.skala}."
        - {bila: {perlakuan_pph: {ada: ya, sama: [tanpa NPWP]}}, maka: "Untuk PPh, Penyedia tercatat tanpa NPWP."}
        - {bila: {perlakuan_pph: {ada: ya, selain: [tanpa NPWP]}}, maka: "Untuk PPh, Penyedia tercatat dengan {perlakuan_pph}."}

  # ======== yang dilaporkan pemeriksaan, dan tidak dicetak
  daftar_asumsi:
    tabel:
      semua: true
      baris:
        - bila: {asal_ppn: {ada: ya, sama: [tabel]}, pungutan_ppn.dipungut: {ada: ya, sama: [1]}, tarif_ppn.kepastian: {ada: ya, sama: [sekunder, asumsi]}}
          maka: "PPN {tarif_ppn.persen}% ({tarif_ppn.sumber})"
        - bila: {asal_ppn: {ada: ya, sama: [tabel, tidak dirinci]}, pungutan_ppn.dipungut: {ada: ya, sama: [0]}, pungutan_ppn.kepastian: {ada: ya, sama: [sekunder, asumsi]}}
          maka: "PPN tidak dipungut ({pungutan_ppn.sumber})"
        - bila: {asal_pph: {ada: ya, sama: [tabel]}, tarif_pph.kepastian: {ada: ya, sama: [sekunder, asumsi]}}
          maka: "PPh {tarif_pph.persen}% ({tarif_pph.sumber})"
        - {bila: {pph_bahan: {ada: ya, di_atas: 0}}, maka: PPh Pasal 22 atas suku cadang dalam tagihan perbaikan}
        - bila: {asal_pph: {ada: ya, sama: [tabel]}, pph: {ada: ya, di_atas: 0}, belanja.jenis: {ada: ya, sama: [hotel, telekomunikasi, "jasa asuransi, kesehatan, atau pendidikan"]}}
          maka: "PPh Pasal 23 atas {belanja.jenis}, sebagai jasa yang dibayar dari APBD"
        - bila: {asal_ppn: {ada: ya, sama: [tabel]}, ppn: {ada: ya, di_atas: 0}, belanja.jenis: {ada: ya, sama: [tenaga kerja dengan imbalan jasa]}}
          maka: "PPN atas seluruh tagihan (bila faktur pajak memisahkan upah, ketik PPN menurut faktur itu)"
  asumsi: {judul: asumsi pajak, gabung: {dari: daftar_asumsi, kolom: nilai, pemisah: ";"}}
  ppn_bukan_pkp: # belum pasti, jadi jumlahnya tidak diubah (docs/hukum/pajak.md)
    tabel:
      baris:
        - {bila: {pemenang.pkp: {ada: ya, sama: [tidak]}, tanggal: {sejak: 2025-05-22}, pungutan_ppn.dipungut: 1, belanja.aturan_ppn.bebas: 0, ppn: 0}, maka: 1}
        - maka: 0
  badan_peralihan: # Pasal II angka 1 huruf e PP 20/2026
    tabel: {baris: [{bila: {pemenang.nama: {kata: [PT, CV, Firma, Fa, BUMDes, BUMDesma]}}, maka: 1}, {maka: 0}]}
