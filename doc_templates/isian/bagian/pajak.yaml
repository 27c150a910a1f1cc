# Pajak atas satu pembayaran, untuk setiap naskah yang menulis `pajak: {sertakan: pajak}` (docs/hukum/uang.md).
# Di atas baris itu naskah menurunkan:
#   jumlah_pembayaran     termasuk PPN
#   tanggal_penyerahan    serah terima, atau pembayaran bila lebih dahulu
#   ppn_menurut_kontrak   1: kontrak sudah menyatakan PPN dalam harganya; 0: status PKP penyedia ditanyakan
#
# kepastian   naskah: dibaca dari peraturannya; sekunder: dari ulasan; asumsi: belum dicocokkan dengan sumber.
#             Selain `naskah`, dicetak sebagai asumsi. Kantor menulis yang berbeda dalam isian/bagian/pajak.yaml miliknya.

isian:
  pemungut_pajak: {judul: pemungut pajak, tipe: pilihan, pilihan: [bendahara, lokapasar]}
  tanggal_faktur: {judul: tanggal PPN terutang menurut faktur pajak, tipe: tanggal}
  perlakuan_ppn: {judul: perlakuan PPN, tipe: pilihan, pilihan: [tarif umum, barang mewah, tanpa PPN, sebanding kontrak]}
  ppn: {judul: PPN yang dipungut, tipe: rupiah}
  jenis_pph: {judul: jenis PPh, tipe: pilihan, pilihan: [PPh Pasal 21, PPh Pasal 22, PPh Pasal 23, PPh Pasal 4 ayat (2)]}
  perlakuan_pph: {judul: perlakuan PPh, tipe: pilihan, pilihan: [tarif umum, surat keterangan UMKM, surat keterangan bebas, tanpa NPWP]}
  pph_persen: {judul: tarif PPh dalam persen, tipe: bilangan}
  pph: {judul: PPh yang dipungut, tipe: rupiah}
  alasan_pajak: {judul: alasan pajak berbeda dari tabel, tipe: teks}

turunan:
  lewat_katalog:
    tabel:
      baris:
        - {bila: {metode: {ada: ya, sama: [e-purchasing]}}, maka: 1}
        - {bila: {metode_pemilihan: {ada: ya, kata: [purchasing, epurchasing, katalog, daring]}}, maka: 1}
        - maka: 0
  pemungut_pajak: {menurut: {nilai: lewat_katalog, isi: {"0": bendahara}}} # selain itu ditanyakan

  # ======== PPN dalam harga: tarifnya mengikuti penyerahan, bukan tanggal kontrak (Pasal 11 UU PPN)
  tanggal_faktur: {pakai: {yang_ada: [tanggal_penyerahan]}}
  hari_tarif: {pakai: {yang_ada: [tanggal_faktur]}}
  tarif: {sertakan: tarif-ppn}
  perlakuan_ppn:
    tabel:
      baris:
        - {bila: {pemenang.pkp: {ada: ya, sama: [tidak]}}, maka: tanpa PPN}
        - {bila: {kontrak.ppn: {ada: ya, sampai: 0}}, maka: tanpa PPN}
        - {bila: {kontrak.ppn: {bukan: kontrak.ppn_umum, toleransi: 1000}}, maka: sebanding kontrak}
        - {bila: {ppn_menurut_kontrak: 1}, maka: tarif umum}
        - {bila: {pemenang.pkp: ya}, maka: tarif umum}
  harga_kontrak: {hitung: {tambah: [kontrak.nilai], kurang: [kontrak.ppn]}}
  persen_kontrak: {hitung: {tambah: [kontrak.ppn], kali: [100], bagi: [harga_kontrak], desimal: 12}}
  tarif_ppn:
    judul: tarif PPN
    tabel:
      baris:
        - bila: {perlakuan_ppn: tanpa PPN}
          maka: {persen: 0, sumber: keterangan petugas, kepastian: naskah}
        - bila: {perlakuan_ppn: sebanding kontrak}
          maka: {persen: "{persen_kontrak}", sumber: PPN dalam kontrak, kepastian: naskah}
        - bila: {perlakuan_ppn: barang mewah, hari_tarif: {sejak: 2025-01-01}}
          maka: {persen: 12, sumber: PMK 131/2024, kepastian: sekunder}
        - maka: {persen: "{aturan_ppn.persen}", sumber: "{aturan_ppn.sumber}", kepastian: "{aturan_ppn.kepastian}"}
  bagian_ppn: {hitung: {tambah: [tarif_ppn.persen], kali: [1000000], bagi: [100, tarif_ppn.persen], desimal: 12}} # per sejuta rupiah
  ppn_terutang: {judul: PPN terutang, hitung: {tambah: [jumlah_pembayaran], kali: [bagian_ppn], bagi: [1000000]}}

  # ======== belanja kecil: diukur dari seluruh transaksi, karena termin adalah pembayaran yang dipecah
  transaksi: {pakai: {yang_ada: [kontrak.nilai, jumlah_pembayaran]}}
  transaksi_tanpa_ppn: {hitung: {tambah: [transaksi], kali: [100], bagi: [100, tarif_ppn.persen]}}
  belanja_kecil:
    tabel:
      baris:
        - {bila: {transaksi: {sampai: 2000000}}, maka: 1} # PKP atau bukan, jadi itu tidak ditanyakan
        - {bila: {transaksi_tanpa_ppn: {sampai: 2000000}}, maka: 1}
        - maka: 0

  # ======== PPN yang dipungut kantor
  pungutan_ppn:
    judul: pemungutan PPN
    tabel:
      baris:
        - bila: {pemungut_pajak: lokapasar}
          maka: {dipungut: 0, sumber: "sudah dipungut lokapasar, PMK 58/2022", kepastian: sekunder}
        - bila: {belanja_kecil: 1, tanggal: {sejak: 2022-05-01}}
          maka: {dipungut: 0, sumber: "belanja kecil yang tidak dipecah, PMK 59/2022", kepastian: sekunder}
        - bila: {belanja_kecil: 1, tanggal: {sejak: 2020-04-01}}
          maka: {dipungut: 0, sumber: "belanja kecil yang tidak dipecah, PMK 231/2019", kepastian: sekunder}
        - bila: {transaksi: {sampai: 1000000}}
          maka: {dipungut: 0, sumber: "belanja kecil yang tidak dipecah, KMK 563/2003", kepastian: asumsi}
        - maka: {dipungut: 1, sumber: PMK 231/2019, kepastian: sekunder}
  ppn_tabel: {judul: PPN menurut tabel, hitung: {tambah: [ppn_terutang], kali: [pungutan_ppn.dipungut]}}
  ppn: {pakai: {yang_ada: [ppn_tabel]}}
  ppn_dalam_harga:
    judul: PPN dalam harga
    tabel: {baris: [{bila: {pungutan_ppn.dipungut: 1}, maka: "{ppn}"}, {maka: "{ppn_terutang}"}]}
  dasar_pajak: {judul: dasar pengenaan pajak, hitung: {tambah: [jumlah_pembayaran], kurang: [ppn_dalam_harga]}}

  # ======== PPh: tarifnya mengikuti tanggal pembayaran
  objek_pph:
    tabel:
      baris:
        - {bila: {jenis_paket: [barang, konstruksi]}, maka: "{jenis_paket}"}
        - {bila: {jenis_paket: konsultansi, konsultansi_konstruksi: ya}, maka: konsultansi konstruksi}
        - maka: jasa
  bentuk_penyedia:
    tabel:
      baris:
        - {bila: {pemenang.perorangan: {ada: tidak}, pemenang.nama: {kata: [PT, CV, Firma, Koperasi, Yayasan, Perum, Perumda]}}, maka: badan}
        - {bila: {pemenang.perorangan: ya}, maka: perorangan}
        - maka: badan
  perlakuan_pph: {kalimat: {bunyi: tarif umum}} # yang lain hanya atas keterangan penyedia
  jenis_pph_tabel:
    tabel:
      baris:
        - {bila: {perlakuan_pph: surat keterangan UMKM}, maka: PPh Pasal 4 ayat (2)}
        - {bila: {objek_pph: barang}, maka: PPh Pasal 22}
        - {bila: {objek_pph: [konstruksi, konsultansi konstruksi]}, maka: PPh Pasal 4 ayat (2)}
        - {bila: {bentuk_penyedia: perorangan}, maka: PPh Pasal 21}
        - maka: PPh Pasal 23
  jenis_pph: {pakai: {yang_ada: [jenis_pph_tabel]}}
  golongan_konstruksi:
    tabel:
      baris:
        - {bila: {jenis_pph: [PPh Pasal 21, PPh Pasal 22, PPh Pasal 23]}, maka: bukan}
        - {bila: {objek_pph: [barang, jasa]}, maka: bukan}
        - {bila: {objek_pph: konsultansi konstruksi, pemenang.sertifikat_konstruksi: ya}, maka: konsultan bersertifikat}
        - {bila: {objek_pph: konsultansi konstruksi}, maka: konsultan tanpa sertifikat}
        - {bila: {pemenang.sertifikat_konstruksi: tidak}, maka: pelaksana tanpa sertifikat}
        - {bila: {pemenang.perorangan: {ada: ya, sama: [ya]}, tanggal: {sejak: 2022-02-21}}, maka: pelaksana kecil} # Pasal 3 ayat (1) huruf a PP 9/2022
        - {bila: {pemenang.skala: non-kecil}, maka: pelaksana non-kecil}
        - maka: pelaksana kecil
  tarif_pph: # tanpa baris yang cocok, seperti pada PPh Pasal 21, tarifnya diketik
    judul: tarif PPh
    tabel:
      baris:
        - bila: {pemungut_pajak: lokapasar}
          maka: {persen: 0, sumber: "lokapasar sudah memungut PPh Pasal 22 sebesar 0,5%, PMK 58/2022", kepastian: sekunder}
        - bila: {objek_pph: barang, belanja_kecil: 1}
          maka: {persen: 0, sumber: "belanja kecil yang tidak dipecah, PMK 231/2019 beserta perubahannya", kepastian: sekunder}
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
          maka: {persen: 0, sumber: surat keterangan penyedia, kepastian: asumsi}
        - bila: {perlakuan_pph: surat keterangan UMKM}
          maka: {persen: "0,5", sumber: "final, surat keterangan penyedia", kepastian: asumsi}
        - bila: {jenis_pph: PPh Pasal 22, perlakuan_pph: tanpa NPWP}
          maka: {persen: 3, sumber: "dua kali tarif umum, Pasal 22 ayat (3) UU PPh", kepastian: sekunder}
        - bila: {jenis_pph: PPh Pasal 22}
          maka: {persen: "1,5", sumber: PMK 231/2019 beserta perubahannya, kepastian: sekunder}
        - bila: {jenis_pph: PPh Pasal 23, perlakuan_pph: tanpa NPWP}
          maka: {persen: 4, sumber: Pasal 23 ayat (1a) UU PPh jo. UU 36/2008, kepastian: naskah}
        - bila: {jenis_pph: PPh Pasal 23}
          maka: {persen: 2, sumber: Pasal 23 ayat (1) huruf c UU PPh jo. UU 36/2008, kepastian: naskah}
  pph_persen:
    tabel:
      baris:
        - {bila: {kontrak.pph_diketik: {ada: ya}, pemungut_pajak: bendahara}, maka: "{kontrak.pph_diketik}"}
        - maka: "{tarif_pph.persen}"
  pph_hitungan: {judul: PPh menurut tarifnya, hitung: {tambah: [dasar_pajak], kali: [pph_persen], bagi: [100]}}
  pph: {pakai: {yang_ada: [pph_hitungan]}}

  # ======== bea meterai
  bermeterai:
    judul: perlunya meterai
    tabel:
      baris:
        - {bila: {jumlah_pembayaran: {sampai: 250000}}, maka: 0} # PP 24/2000: asumsi
        - {bila: {jumlah_pembayaran: {sampai: 5000000}, tanggal: {sejak: 2021-01-01}}, maka: 0} # Pasal 3 ayat (2) huruf g UU 10/2020
        - maka: 1

  # ======== yang dicetak blok keterangan_pajak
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
    tabel: {baris: [{bila: {pemenang.pkp: {ada: ya}}, maka: 1}, {bila: {asal_ppn: tabel, perlakuan_ppn: {ada: tidak}}, maka: 1}, {maka: 0}]}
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
        - {bila: {objek_pph: {ada: ya, kata: [konstruksi]}, pemungut_pajak: bendahara}, maka: 1}
        - maka: 0
