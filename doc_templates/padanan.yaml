# Kata-kata untuk mencocokkan tanda dalam surat kantor, seperti [nama paket], dengan isian.

kata: # kata baku: sebutan lainnya
  nomor: ["no", nomer, nmr]
  tanggal: [tgl, date, tertanggal]
  tahun: [thn]
  bulan: [bln]
  nama: [nm]
  jabatan: [label]
  paket: [pekerjaan]
  penyedia: [rekanan, perusahaan, pemenang, vendor, kontraktor, badan usaha, penyedia jasa]
  wakil: [direktur, pimpinan, pemilik]
  nilai: [harga, total, nominal]
  surat: [naskah]
  ppk: [pejabat pembuat komitmen]
  pa: [pengguna anggaran]
  kpa: [kuasa pengguna anggaran]
  pptk: [pejabat pelaksana teknis kegiatan]
  pejabat pengadaan: [pp]
  hps: [harga perkiraan sendiri]
  ba: [berita acara]
  negosiasi: [nego]
  skpd: [perangkat daerah, opd, satker, satuan kerja, unit kerja, dinas]

abaikan:
  kata: [diisi, isikan, tulis, tuliskan, dengan, yang, ini, lengkap, dan, rp]
  isian: [koreksi., jenis_paket, pemenang.kualifikasi., pemenang.pembuktian., pemenang.harga_tertutup, pemenang.hasil,
          pemenang.penawaran.nilai_harga]
  tanda: [pekerjaan] # dapat berarti beberapa isian

konteks:
  # Tanda yang hanya memuat kata-kata ini dicocokkan satu per satu, menurut kata di sekitarnya.
  umum: [nama, nip, nik, npwp, jabatan, pangkat, golongan, alamat, tempat, nomor, surat, hari, tanggal, bulan, tahun, nilai,
         jumlah, biaya, uang, rupiah, persen, lama, waktu, jam, pukul, isi]
  # Kata-kata ini tidak menyebut milik siapa. Tandanya juga dicocokkan satu per satu, dan hanya dipilihkan bila kalimatnya
  # menyebut `pemilik` isian itu dan selebihnya hanya memuat kata umum, sifat, atau netral.
  sifat: [mulai, selesai, akhir, jangka, masa, lokasi, kegiatan, metode, perusahaan, badan, usaha, direktur, pimpinan, pemilik,
          wakil, nib, email, bank, rekening, peringkat, teknis, sebelum, ppn, kantor, dinas, unit, kerja]
  tunggal: [kegiatan, metode] # sebuah surat hanya mempunyai satu, jadi tanda yang sama tetap satu isian
  netral: [dari, sejak, sampai, hingga, s, d, selama, pada, di, oleh, kepada, yth, adalah, yaitu, terhitung, dimulai, berakhir,
           berlaku, dilaksanakan, kalender, sesuai, berdasarkan, untuk, atas]
  kelipatan: [ribu, ribuan, rb, juta, jutaan, jt, miliar, milyar, miliaran, triliun] # sesudah angka
  # Baris kota dan tanggal di bawah kata ini dapat diisi pihak lain pada hari lain.
  pihak_lain: [diterima, menerima, penerima, mengetahui, diketahui, menyetujui, disetujui, setuju, disahkan, mengesahkan,
               diperiksa, diverifikasi, dibayar, lunas, salinan]
  # Kalimat dengan kata ini merujuk naskah lain.
  rujukan: [berdasarkan, berdasar, dasar, sesuai, menindaklanjuti, menunjuk, merujuk, sehubungan, memperhatikan, membalas,
            menurut, sebagaimana, mengacu, saudara]
  sambung: [dengan, dalam, dan, serta, atas, bahwa, untuk] # nama naskah yang dirujuk mulai sesudahnya
  satuan: [rupiah, hari, kalender, kerja, bulan, tahun, persen, atau] # boleh berada di antara angka dan terbilangnya

ragu: # isian yang ditanyakan bila salah satu kata ini mendahului tandanya
  pemenang.penawaran.harga: [disetujui, disepakati, negosiasi, terkoreksi]

pemilik: # isian atau induknya: kata yang menyebut pemiliknya
  kontrak: [kontrak, spk, spmk, perjanjian, paket, pelaksanaan]
  pemenang: [penyedia]
  lokasi: [paket]
  kegiatan: [paket, dpa]
  metode: [paket, pengadaan]

pemilik_lain: # isian atau induknya: ditanyakan bila kalimatnya memuat salah satu kata ini
  pemenang: [lain, lainnya, cadangan, peserta, pembanding, pendukung, subkontraktor, subpenyedia, gugur, digugurkan, ditolak,
             kalah, penyanggah, pengganti]

naskah: # rujukan yang ditanyakan
  # Naskah pelengkap dianggap dapat dibuat beberapa kali dalam satu paket, kecuali yang `tunggal`.
  tunggal: [kontrak, spk, surat-pesanan, bast-pertama, bast-akhir, ba-uang-muka, ba-rapat-persiapan-kontrak,
            ba-persiapan-pelaksanaan, pengumuman-hasil-teknis, penyerahan-ke-pa, sk-pejabat-pengadaan]
  berulang: [adendum, kuitansi, pembayaran-swakelola, laporan-swakelola, usulan-perubahan, keputusan-ppk-perubahan,
             ba-pembahasan-perselisihan, ba-pemeriksaan-hasil, survei-harga, tanda-terima-berkas, tanda-terima-surat]
  mengubah_kontrak: [adendum-kontrak, pemutusan-kontrak, ba-keadaan-kahar, ba-pemeriksaan-bersama]

kelompok: # urutan pada halaman, dengan isian di luar yang dideklarasikan isian.yaml
  Surat ini: []
  Paket: [jenis_pengadaan]
  Penyedia: [pemenang]
  Kantor: [kantor]
  Data kontrak: []
  Pejabat: [ketua_pokja.nama, ketua_pokja.nip]

isian: # yang pertama tampak pada halaman
  nomor: [nomor surat ini]
  tanggal: [tanggal surat ini, tanggal sekarang, tanggal cetak]
  nama_paket: [nama paket, paket, judul paket, nama pengadaan, nama paket pengadaan]
  pagu: [pagu anggaran, nilai pagu, nilai pagu anggaran]
  hps: [nilai HPS]
  lokasi: [lokasi pekerjaan]
  tahun_anggaran: [tahun anggaran, TA]
  perangkat_daerah: [perangkat daerah, nama perangkat daerah]
  kantor.nama: [nama kantor]
  kantor.tempat: [tempat surat ditandatangani, tempat surat, kota surat]
  kantor.laman_spse: [laman SPSE]
  pemenang.nama: [nama penyedia, penyedia]
  pemenang.npwp: [NPWP penyedia, NPWP]
  pemenang.harga: [harga akhir penyedia]
  pemenang.wakil.nama: [nama wakil penyedia, nama direktur, direktur]
  pemenang.wakil.jabatan: [jabatan wakil penyedia, jabatan pimpinan]
  pemenang.penawaran.nomor: [nomor surat penawaran, nomor penawaran]
  pemenang.penawaran.tanggal: [tanggal surat penawaran, tanggal penawaran]
  pemenang.penawaran.harga_negosiasi: [harga hasil negosiasi, harga negosiasi]
  kontrak.nilai: [nilai kontrak, nilai SPK]
  kontrak.masa_hari: [masa pelaksanaan (hari kalender), masa pelaksanaan, jangka waktu, jangka waktu pelaksanaan]
  kontrak.selesai: [tanggal selesai pekerjaan, tanggal selesai, tanggal akhir pekerjaan]
  ketua_pokja.nama: [nama ketua Pokja, ketua Pokja]
  ketua_pokja.nip: [NIP ketua Pokja]
  ppk.nama: [nama PPK, PPK]

tipe: # isian baru, menurut kata pertama tandanya
  tanggal: [tanggal, date]
  rupiah: [nilai, harga, biaya, total, uang, nominal]
  paragraf: [uraian, keterangan, alasan, catatan, isi, dasar, menimbang]
