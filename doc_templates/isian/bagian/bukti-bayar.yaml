# Kuitansi dan daftar lampiran satu pembayaran, sesudah `pajak: {sertakan: pajak}`. Di atasnya naskah menurunkan:
#   macam_pembayaran   pembelian, uang muka, termin, pelunasan, retensi, atau pemutusan
#   lintas_tahun       1: boleh dibebankan pada tahun anggaran sesudah tahun paketnya
#   hari_perikatan     tanggal kontrak atau pesanan
#   harus_disetor      yang disetor penyedia ke kas daerah

isian:
  tahun_beban: {judul: tahun anggaran yang dibebani, tipe: jumlah}
  lampiran: # bila diketik, menggantikan daftar yang lazim
    judul: lampiran yang ada
    tipe: daftar
    wajib: false
    kolom:
      dokumen: {judul: dokumen lampiran, tipe: teks}
      ada: {judul: ada atau tidak, tipe: ya-tidak}

turunan:
  tahun_bayar: {tahun: {dari: tanggal}}
  tahun_perikatan: {tahun: {dari: hari_perikatan}}
  tahun_paket: {pakai: {yang_ada: [tahun_anggaran, tahun_perikatan]}}
  tahun_beban:
    tabel:
      baris:
        - {bila: {tahun_anggaran: {ada: ya}, lintas_tahun: 0, tahun_jamak: {ada: tidak}}, maka: "{tahun_anggaran}"}
        - {bila: {tahun_anggaran: {ada: ya}, lintas_tahun: 0, tahun_jamak: tidak}, maka: "{tahun_anggaran}"}
        - maka: "{tahun_bayar}"
  tahun_lain: {tabel: {baris: [{bila: {tahun_beban: {bukan: tahun_paket}}, maka: 1}, {maka: 0}]}}
  beban: {sertakan: beban}
  keadaan_tahun:
    tabel:
      baris:
        - {bila: {jumlah_pembayaran: {ada: ya, sampai: 0}}, maka: berjalan}
        - {bila: {tahun_bayar: {di_atas: tahun_beban}}, maka: berakhir}
        - {bila: {tahun_beban: {di_atas: tahun_bayar}}, maka: belum}
        - {bila: {tahun_anggaran: {ada: ya, di_atas: tahun_bayar}, tahun_jamak: {ada: tidak}, lintas_tahun: 1}, maka: belum}
        - {bila: {tahun_jamak: ya}, maka: berjalan}
        - {bila: {tahun_bayar: {ada: ya, di_atas: tahun_paket}}, maka: berikutnya}
        - maka: berjalan
  # Status PPh berlaku untuk satu tahun. Yang diketik pada naskah ini, atau sudah dipakai tahun ini, tidak ditanyakan lagi.
  tahun_status: {judul: tahun berlakunya status PPh, pakai: {yang_ada: [pemenang.status_pph_tahun, tahun_perikatan]}}
  tahun_bayar_lalu: {tahun: {dari: sebelumnya.ba_pembayaran.tanggal}}
  status_kedaluwarsa:
    tabel:
      baris:
        - {bila: {perlakuan_pph: {ada: ya, sama: [tarif umum]}}, maka: 0}
        - {bila: {tahun_bayar: {ada: ya, sampai: tahun_bayar_lalu}, tahun_bayar_lalu: {ada: ya, di_atas: tahun_status}}, maka: 0}
        - {bila: {tahun_bayar: {ada: ya, di_atas: tahun_status}}, maka: 1}
        - maka: 0
  status_bertentangan:
    tabel:
      baris:
        - {bila: {perlakuan_pph: tanpa NPWP, pemenang.npwp: {ada: ya, selain: ["-"]}}, maka: npwp}
        - {bila: {perlakuan_pph: tanpa NPWP, pemenang.pkp: {ada: ya, sama: [ya]}}, maka: pkp}
        - {bila: {perlakuan_pph: surat keterangan UMKM, pemenang.skala: {ada: ya, sama: [non-kecil]}}, maka: skala}
        - maka: "-"
  berkuitansi: {tabel: {baris: [{bila: {jumlah_pembayaran: {ada: ya, sampai: 0}}, maka: 0}, {maka: 1}]}}

  # Pejabat keuangan yang tidak disebut profil atau kasus menulis namanya dengan tangan.
  keuangan:
    baris:
      isi: [{pptk: "{pptk.nama}", bendahara: "{bendahara.nama}", jabatan_pptk: "{pptk.jabatan}", jabatan_bendahara: "{bendahara.jabatan}"}]
  pptk_disebut: {saring: {dari: keuangan, kolom: pptk, ada: true}}
  bendahara_disebut: {saring: {dari: keuangan, kolom: bendahara, ada: true}}
  # Jabatannya sendiri, misalnya Plh., dicetak bila diketahui.
  jabatan_pptk_disebut: {saring: {dari: keuangan, kolom: jabatan_pptk, ada: true}}
  jabatan_bendahara_disebut: {saring: {dari: keuangan, kolom: jabatan_bendahara, ada: true}}

  # Selama jumlahnya belum ada naskah ini tidak dapat terbit, jadi lampiran yang bergantung padanya belum didaftar.
  berjumlah: {tabel: {baris: [{bila: {jumlah_pembayaran: {ada: ya}}, maka: 1}, {maka: 0}]}}
  cara_terlampir: {tabel: {baris: [{bila: {berjumlah: 0, cara_pembayaran: {ada: tidak}}, maka: "-"}, {maka: "{cara_pembayaran}"}]}}
  # Pasal 141, 146, 148, dan 149 PP 12/2019 meminta bukti yang lengkap; rinciannya menurut kebiasaan daerah.
  lampiran_lazim:
    tabel:
      semua: true
      baris:
        - {bila: {macam_pembayaran: pembelian}, maka: Nota pesanan}
        - {bila: {macam_pembayaran: pembelian}, maka: Nota atau faktur dari Penyedia}
        - {bila: {macam_pembayaran: {selain: [pembelian]}}, maka: Kontrak beserta perubahannya}
        - {bila: {macam_pembayaran: {selain: [pembelian]}}, maka: Surat permohonan pembayaran dari Penyedia}
        - {bila: {macam_pembayaran: uang muka}, maka: Jaminan uang muka dan jawaban penerbitnya}
        - {bila: {macam_pembayaran: uang muka}, maka: Rencana penggunaan uang muka}
        - {bila: {macam_pembayaran: [termin, pemutusan]}, maka: Berita acara pemeriksaan kemajuan pekerjaan}
        - {bila: {macam_pembayaran: pemutusan}, maka: Surat pemutusan kontrak}
        - {bila: {macam_pembayaran: pelunasan}, maka: Berita acara pemeriksaan hasil pekerjaan}
        - {bila: {macam_pembayaran: [pembelian, pelunasan]}, maka: Berita acara serah terima}
        - {bila: {macam_pembayaran: retensi}, maka: "Berita acara serah terima akhir, atau jaminan pemeliharaan"}
        - {bila: {macam_pembayaran: [termin, pelunasan]}, maka: Jaminan yang disyaratkan kontrak}
        - {bila: {macam_pembayaran: {selain: [uang muka]}}, maka: Foto barang atau hasil pekerjaan}
        - {bila: {belanja.jenis: [jasa boga, makanan dari restoran atau warung, hotel]}, maka: "Undangan, daftar hadir, dan notulen, atau daftar penerima"}
        - {bila: {belanja.jenis: tenaga kerja dengan imbalan jasa}, maka: Kontrak kerja dan daftar pembayaran upah}
        - {bila: {belanja.jenis: perbaikan dengan suku cadang}, maka: Tagihan yang merinci jasa dan suku cadang}
        - {bila: {belanja.jenis: [pekerjaan konstruksi, konstruksi tempat ibadah, tenaga kerja dengan imbalan jasa]}, maka: Bukti iuran jaminan sosial tenaga kerja}
        - {bila: {berjumlah: 1, harus_disetor: {di_atas: 0}}, maka: Bukti setor dari Penyedia ke kas umum daerah}
        - {bila: {berjumlah: 1, berkuitansi: 1, bermeterai: 1}, maka: Kuitansi bermeterai yang ditandatangani Penyedia}
        - {bila: {berjumlah: 1, berkuitansi: 1, bermeterai: 0}, maka: Kuitansi yang ditandatangani Penyedia}
        - {bila: {cara_terlampir: {selain: ["-"]}, oleh_lokapasar: 1}, maka: "Tagihan dari lokapasar, sebagai ganti faktur dan bukti potong pajak"}
        - {bila: {berjumlah: 1, ppn: {di_atas: 0}}, maka: Faktur pajak dan bukti setor PPN}
        - {bila: {berjumlah: 1, pph: {di_atas: 0}}, maka: Bukti potong dan bukti setor PPh}
        - {bila: {perlakuan_pph: [surat keterangan UMKM, surat keterangan bebas]}, maka: "Salinan {perlakuan_pph}"}
        - {bila: {belanja.kena_pajak_daerah: 1}, maka: "Bukti setor pajak daerah, bila terutang"}
        - {bila: {cara_terlampir: kartu kredit pemerintah}, maka: Tagihan kartu kredit pemerintah}
        - {bila: {cara_terlampir: LS, berkuitansi: 1}, maka: Surat keterangan bank atas nomor rekening Penyedia}
        - {bila: {cara_terlampir: LS, berkuitansi: 1}, maka: "Salinan SPD, serta SPP-LS dan lembar verifikasinya dari sistem keuangan"}
        - {bila: {cara_terlampir: LS, berkuitansi: 1}, maka: "Surat pernyataan tanggung jawab {penetap.sebutan}"}
