# Layar belanja kecil. Batas nilai, pertanyaan, naskah, dan pajaknya berasal dari aturan dan isian naskah.
sop: pembelian-langsung # belanja disebut kecil selama aturan merujuknya ke SOP ini
metode: pengadaan-langsung
penyedia: penyedia[1]
butir: {naskah: nota-pesanan, tabel: rincian, kolom: [uraian, volume, harga_satuan], hasil: jumlah, jumlah: nilai}
# Tabel naskah lain yang memuat butir yang sama. Harga dalam HPS belum termasuk PPN, jadi ditanyakan tersendiri.
salin: {hps: {tabel: rincian, kolom: [uraian, volume], harga: harga_satuan, judul: Harga HPS sebelum PPN}}

# Yang selalu tampil. Pertanyaan aturan dan isian lain yang diperlukan naskah ditambahkan sendiri.
# `usul`: tempat yang nilainya diusulkan selama isian ini kosong. `diperlukan`: tampak wajib sebelum naskahnya dapat dibuat.
bagian:
  toko:
    - {tempat: "penyedia[1].nama", judul: Nama toko, wajib: true}
    - {tempat: "penyedia[1].npwp", judul: NPWP atau NIK toko, petunjuk: Diperlukan bila ada pajak yang dipungut}
  belanja:
    - {tempat: paket.nama, judul: Untuk keperluan apa, petunjuk: Menjadi nama paket, wajib: true}
    - {tempat: paket.perangkat_daerah, judul: Perangkat daerah, wajib: true}
    - {tempat: paket.jenis, judul: Jenis pengadaan, wajib: true}
    - {tempat: isian.belanja.jenis, judul: Apa yang dibeli, petunjuk: Menentukan pajaknya, wajib: true}
    - {tempat: paket.kode_rekening, judul: Kode rekening, diperlukan: true}
    - {tempat: paket.sumber_dana, judul: Sumber dana}
    - {tempat: paket.pagu, judul: Pagu untuk belanja ini}
  # Isian pajak tampil bila nilai dalam `isian.belanja` sesuai dengan `untuk`, bila naskah memerlukannya, atau bila sudah diketik.
  # `sejak_awal`: juga sebelum diketahui apa yang dibeli.
  pajak:
    - {tempat: "penyedia[1].pkp", judul: "Apakah toko ini Pengusaha Kena Pajak (PKP)?", untuk: {aturan_ppn.bebas: 0}, sejak_awal: true}
    - {tempat: "penyedia[1].status_pph", judul: Status PPh toko, petunjuk: Pilih bila toko tanpa NPWP atau punya surat keterangan,
       untuk: {}, sejak_awal: true}
    - {tempat: "penyedia[1].perorangan", judul: "Apakah penyedianya perorangan, bukan badan usaha?", untuk: {objek: jasa}}
    - {tempat: isian.kuitansi.pph_persen, judul: "Tarif PPh dalam persen, menurut bendahara"}
    - {tempat: isian.kuitansi.pajak_daerah, judul: Pajak daerah yang dipotong, untuk: {kena_pajak_daerah: 1},
       petunjuk: "Jumlahnya, atau persen dari yang dibayar (10%); 0 bila tidak ada"}
  tanggal:
    - {tempat: tanggal, judul: Tanggal pesanan}
    - {tempat: isian.bast-pembelian.tanggal, judul: Tanggal diterima, usul: tanggal}
    - {tempat: isian.kuitansi.tanggal, judul: Tanggal dibayar, usul: isian.bast-pembelian.tanggal}
    - {tempat: isian.kuitansi.bukti_pembelian, judul: Nomor dan tanggal nota toko, petunjuk: Bila ada}
  jarang: # terlipat selama kosong
    - {tempat: "penyedia[1].alamat", judul: Alamat toko}
    - {tempat: isian.kuitansi.rekening, judul: Bank dan nomor rekening toko}
    - {tempat: isian.kuitansi.cara_pembayaran, judul: Cara pembayaran, petunjuk: "LS: langsung; UP: uang persediaan"}
    - {tempat: isian.nota-pesanan.tempat, judul: Tempat penyerahan}
    - {tempat: paket.kegiatan, judul: Kegiatan dalam DPA}
diingat: [paket.jenis, fakta.katalog_elektronik] # dari belanja terakhir di toko itu; jawaban hanya untuk butir yang sama
# Yang tampil terisi, bersama butirnya, ketika sebuah belanja diulang. Data toko yang lain diingat dari namanya.
diulang: ["penyedia[1].nama", paket.nama, paket.perangkat_daerah, paket.jenis, isian.belanja.jenis, paket.kode_rekening, paket.sumber_dana,
          paket.kegiatan, isian.kuitansi.pph_persen]
persen_diulang: {isian.kuitansi.pajak_daerah: isian.kuitansi.pajak_daerah_persen} # tarifnya diulang, jumlahnya tidak
# Judul isian yang hanya tampil bila naskah memerlukannya.
judul:
  isian.hps.rincian.harga_satuan: Harga satuan sebelum PPN menurut HPS
  isian.hps.sumber_data.uraian: Sumber harga untuk HPS
  isian.kuitansi.tahun_beban: Tahun anggaran yang dibebani
  isian.kuitansi.pph: Atau jumlah seluruh PPh, dalam rupiah
menurut_temuan: {pajak-berdasarkan-asumsi: isian.kuitansi.perlakuan_ppn} # yang disebut pesan sebuah peringatan
# Yang ditunjuk temuan, tetapi di layar ini mengikuti isian lain.
sudah_ditanyakan: [paket.metode, paket.hps, isian.kuitansi.perlakuan_pph, isian.nota-pesanan.tanggal, isian.hps.tanggal]
# Isian yang boleh diketik sebagai ganti isian lain.
pengganti: {isian.kuitansi.pph_persen: isian.kuitansi.pph}

diterima:
  pertanyaan: Apakah semuanya sudah diterima sesuai pesanan?
  petunjuk: Bila tidak, tulis berapa yang sudah datang. Hanya itu yang dibayar
  naskah: [bast-pembelian, kuitansi] # tetap konsep selama belum ada yang datang
  jawaban: isian.bast-pembelian.lengkap
  tabel: isian.bast-pembelian.rincian

# Status PPh yang diingat hanya dipakai pada tahunnya. `biasa` tidak bertahun; `tanpa_npwp` gugur begitu nomornya diketik.
status_pph: {biasa: tarif umum, tanpa_npwp: tanpa NPWP, pada_naskah: isian.kuitansi.perlakuan_pph}

keputusan: [kesesuaian-metode, bentuk-kontrak, kewajiban-hps] # yang ditampilkan
angka:
  hps.jumlah_seluruhnya: HPS termasuk PPN
  kuitansi.jumlah_pembayaran: Dibayar
  kuitansi.ppn: PPN dipungut
  kuitansi.pph: PPh dipungut
  kuitansi.pajak_daerah: Pajak daerah dipotong
  kuitansi.diterima: Diterima toko
angka_bila_ada: [hps.jumlah_seluruhnya, kuitansi.pajak_daerah]

# Belanja yang ternyata bukan belanja kecil dilanjutkan sebagai paket tanpa metode.
biasa:
  tabel: isian.hps.rincian
  catatan: >-
    Butirnya disalin ke rincian HPS. HPS memakai harga sebelum PPN, jadi periksa harganya di sana.
    Tanggal diterima dan dibayar tidak ikut disimpan.

rencana:
  diwarisi: [nama, perangkat_daerah, jenis, kode_rup, tahun_anggaran, sumber_dana, kode_rekening, kegiatan, lokasi]
  terpakai: [kuitansi.jumlah_pembayaran, nota-pesanan.nilai] # yang pertama terbit; selama konsep, nilai konsepnya; tanpa itu pagunya
  tanpa_pemeriksaan: [metode-belum-dipilih] # tidak ditampilkan pada rencana yang sedang dibelanjakan
  temuan:
    melebihi: Belanja {nilai} melebihi sisa rencana, {sisa}. Bila ada konsep belanja lain yang tidak jadi, batalkan agar sisanya kembali
    metode: Rencana ini diumumkan dengan metode {metode}, bukan {kini}
    tahun: Rencana ini untuk Tahun Anggaran {rencana}, sedangkan belanjanya untuk {belanja}
    pemecahan: >-
      Pagu rencana ini, {pagu}, melampaui batas {kini}. Memecah pengadaan untuk menghindari tender atau seleksi
      dilarang (Pasal 20 ayat (2) huruf d Perpres 16/2018)
    sekaligus: "Belanja ini dinilai menurut nilainya sendiri. Dibeli sekaligus, rencana {pagu} ini diputuskan lain: {keputusan}"
    dibatalkan: Rencana belanja ini sudah dibatalkan, jadi tidak ada sisanya untuk belanja {nilai}

# Batas belanja kecil tidak berlaku bagi pembayaran yang dipecah. Nilainya dari isian/bagian/pajak.yaml.
dipecah:
  naskah: kuitansi
  jumlah: transaksi
  tanpa_ppn: transaksi_tanpa_ppn
  batas: batas_belanja_kecil
  pesan: >-
    Bersama kuitansi {nomor}, belanja di toko ini pada {hari} berjumlah {jumlah}, di atas batas {batas} sebelum PPN.
    Bila ini satu transaksi yang dipecah, pajaknya tetap dipungut
