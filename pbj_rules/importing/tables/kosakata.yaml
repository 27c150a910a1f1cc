# Kata-kata dalam tabel dari sistem lain. Judul kolomnya ada dalam doc_templates/impor.yaml.

# Isi sel yang berarti tidak ada nilai.
kosong: [__hive_default_partition__, "-", "–", "—", "--", "n/a", "none", "null", "nan", "nat", "<na>", "rp -", "rp-", "rp. -"]

# Metode yang tersirat bila kolom pembantu ini terisi.
metode_tersirat: {_swakelola: Swakelola}

# Dalam daftar tanpa volume dan tanpa subtotal, baris yang sebesar paling banyak sekian persen dari baris di atasnya ditanyakan.
tarif_tertinggi: 15

# Kode dan nama mata uang diambil dari Babel. Ini hanya kekecualiannya.
kata:
  nama_lain: [poundsterling, sterling, renminbi, rmb, valas]
  # Dihitung bila berdiri sendiri, di antara kurung, pada judul kolom uang, atau sesudah "dalam". Begitu pula RM dan Rs.
  bermakna_lain: [aud, cad, php, sar, dinar, dong, lira, peso, pound, rand, rial, riel, won]
  # Hanya dihitung sesudah "dalam" atau "mata uang", atau di antara kurung pada judul kolom uang.
  kata_sehari_hari: [all, amd, ars, bam, bbd, bdt, bhd, bmd, bnd, bob, bsd, btn, bwp, cdf, cop, crc, cup, cve, dkk, dop, gel, ils, irr,
                     isk, kes, kgs, khr, kpw, lak, lbp, mad, mdl, mkd, mnt, mop, mur, nok, pab, pen, pkr, pln, ron, rsd, rub, sbd, scr,
                     sdg, sek, shp, sle, sos, srd, ssp, stn, tmt, top, try, ttd,
                     colon, emas, gold, kina, kip, lari, lek, lev, loti, mark, pula, real, sol, som, taka, tala]

# Pola (regex) bagi seluruh isi sel, dalam huruf kecil, tanpa tanda baca dan tanpa yang di antara kurung.
pola:
  rupiah: ["(rp|idr|rupiah)[0-9]*"]
  kolom_mata_uang: ["(kode |jenis )?(mata ?uang|valuta)", "currency( code)?", curr, ccy]
  nomor_urut: ["no", nomor, (no|nomor) urut]
  # Judul yang berarti volume bila tidak ada kolom volume dan letaknya sebelum harga satuan.
  volume: [jumlah, jml, jlh]
  jumlah:
    - (sub ?total|sub ?jumlah|grand ?total|jumlah|jml|dibulatkan|pembulatan|terbilang|real cost)( .*)?
    - (jumlah|total|subtotal)[ivx]+
    - (j u m l a h|t o t a l) .*
    - (harga|nilai|biaya) .*(sebelum|setelah|sesudah) (ppn|pajak)
    - total( ([ivx]{2,4}|[a-z]|[0-9]+))*
    - total (harga|biaya|pagu|nilai|anggaran|hps|rab|jumlah|pekerjaan|pek|divisi|paket|belanja|akhir|semua)( .*)?
    - total (keseluruhan|seluruhnya|sebelum|setelah|sesudah|termasuk|dengan|ppn|pajak|dibulatkan)( .*)?
  pajak:
    - (ppn|pajak|pajak ppn|pajak pertambahan nilai|dpp|dpp nilai lain|dasar pengenaan pajak)( ?[0-9].*| (x|dari|sebesar) .*)?
    - (ppn|p p n)( .*)?
  keuntungan: [keuntungan, over ?head, profit, biaya tidak langsung, (jasa|fee) (kontraktor|pemborong|pelaksana)] # hanya untuk peringatan
  catatan: ["(catatan|keterangan|ket|sumber|sumber data|nb|note|source)"]
  tanda_tangan:
    - (mengetahui|menyetujui|mengesahkan)( .*)?
    - (dibuat|disusun|dihitung|diperiksa|disetujui|ditetapkan|dicetak|diunduh) (oleh|di|pada|dari|tanggal)( .*)?
    - nip [0-9 ]+
  benar: ["1", "1 0", "true", "ya", "y", pemenang, menang]
  # Kolom yang menyebut barangnya bila kolom uraian hanya mengulang jenis belanjanya.
  kolom_rincian: ["(detail|detil|rincian)( .*)?", "uraian (detail|detil|rinci|rincian)"]
  kolom_catatan: ["(catatan|keterangan|ket|status|note|remarks?)( .*)?"]
  ditarik: [(di)?batal(kan)?, dicabut, dihapus, dicoret, ditunda, drop, mengundurkan diri, "tidak (jadi|dilaksanakan)"]
  tidak_ditarik: ["(tidak|tdk|bukan|belum|jangan)( jadi| boleh| dapat)? ((di)?batal(kan)?|dicabut|dihapus|dicoret|ditunda)"]
  batal: [(tender |paket )?(gagal|batal|dibatalkan)( .*)?]
  # Kata dalam judul kolom, juga di antara kurung, yang membedakan dua kolom untuk satu isian.
  kolom_usang:
    - sebelum(?! ppn| pajak)( (perubahan|pergeseran|revisi|refocusing|efisiensi))?
    - semula|(apbd )?murni|lama
  kolom_berlaku:
    - (setelah|sesudah)(?! ppn| pajak)( (perubahan|pergeseran|revisi|refocusing|efisiensi))?
    - menjadi|terbaru|baru
  kolom_versi: ["perubahan|pergeseran|revisi( [0-9iv]+)?|awal|akhir|apbd ?p|indikatif|definitif", "(ta |tahun )?20[0-9]{2}"]
  kolom_keterangan: ["keterangan|ket|catatan|komentar|perubahan|notes?|remarks?|comments?"] # dalam daftar hitam
  kolom_tanpa_pajak: ["(sebelum|tanpa|non|di luar|(belum|tidak) termasuk|excl[a-z]*) (ppn|pajak)"]
  # Judul yang, selain versinya, hanya berisi ini adalah versi lain dari kolom uang di kirinya.
  kolom_uang: ["(anggaran|nilai|jumlah)?( ?rp)?"]
  kolom_orang: [direktur|pemilik|pengurus|pimpinan|penanggung jawab]
  # Baris yang menyebut perangkat daerah bagi paket di bawahnya.
  perangkat_daerah:
    - (dinas|badan|sekretariat|inspektorat|kecamatan|kelurahan|kantor|bagian|biro|balai|satuan polisi|satpol) .*
    - (rsud|rumah sakit|puskesmas|uptd?|inspektorat|setda|setwan|bapp[a-z]+|bapenda|bpbd|bpk[a-z]+|bkp?sdm|bkd)( .*)?
    - (dinkes|dinsos|disdik[a-z]*|dishub|diskominfo[a-z]*|disnaker[a-z]*|disdukcapil|dispora|dlh|dpm[a-z]+|dpu[a-z]*)( .*)?
  label_perangkat_daerah: [(nama )?(opd|skpd|satker|satuan kerja|perangkat daerah|unit kerja)]
  semua_perangkat_daerah: ["(semua|seluruh)( .*)?"]
  # Kata di awal dan akhir judul tabel yang bukan bagian dari nama perangkat daerah.
  kata_judul: ["daftar|rencana|umum|pengadaan|paket|rup|barang|jasa|barang jasa|dan|pada|perubahan|tahun|anggaran|ta|t a|20[0-9]{2}|"]
  # Label baris yang mengelompokkan paket, sebelum titik dua.
  label_kelompok: ["(nama )?(program|(sub ?)?kegiatan|(sub ?)?bidang|urusan|seksi)( [0-9 ]+)?"]
  # Ditulis tanpa spasi. Tanda petik seperti -"- juga dikenali.
  sama_dengan_atas: ["sda|idem|ditt?o|idemditt?o|ibid|sama|(sama)?(dengan|dgn|dg|seperti|spt)?(yang)?diatas|samadenganatas"]
  # Nama partisi yang lazim. Dalam tabel kasus buatan program, kolom ini hanya membagi berkasnya.
  kolom_partisi: [tahun|bulan]
  # Judul unduhan INAPROC yang artinya bergantung pada kolom lain.
  nilai_portal: [total nilai]
  kode_portal: [kode paket]
  realisasi: [sumber transaksi|status paket|nilai pdn|nama penyedia|order id|nilai kontrak]
