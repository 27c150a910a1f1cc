# Arti judul kolom tabel dari sistem lain: judul, lalu tempat isinya dalam berkas kasus; `-` bila tidak dipakai.
# Huruf besar, tanda baca, dan yang di antara kurung tidak dibedakan. Kantor menyimpan judulnya sendiri dalam impor.yaml di foldernya.
# Tempat yang berawalan `_` tidak disimpan, tetapi ikut menentukan cara barisnya dibaca.

paket: # SIRUP, SPSE, INAPROC
  No: "-"
  Kode RUP: kode_rup
  ID RUP: kode_rup
  Kode Paket RUP: kode_rup
  Kode Tender: kode_tender
  ID Paket SPSE: kode_tender
  Nama Paket: nama
  Nama Paket Pengadaan: nama
  Paket: nama
  Pagu: pagu
  Total Pagu: pagu
  Nilai Pagu: pagu
  Jumlah Pagu: pagu
  Nilai HPS: hps
  Satuan Kerja: perangkat_daerah
  Nama Satuan Kerja: perangkat_daerah
  Nama Satker: perangkat_daerah
  Satker: perangkat_daerah
  OPD: perangkat_daerah
  Jenis Pengadaan: jenis
  Metode Pengadaan: metode_pemilihan
  Metode Pemilihan: metode_pemilihan
  Metode: metode_pemilihan
  Sumber Dana: sumber_dana
  Tahun: tahun_anggaran
  Tahun Anggaran: tahun_anggaran
  MAK: kode_rekening
  Kode Rekening: kode_rekening
  Lokasi: lokasi
  Lokasi Pekerjaan: lokasi
  kd_rup: kode_rup
  kd_rup_paket: kode_rup
  ID SIRUP: kode_rup
  Kode SIRUP: kode_rup
  Nomor RUP: kode_rup
  No RUP: kode_rup
  kd_tender: kode_tender
  kd_nontender: kode_tender
  kd_nontender_pct: kode_tender
  Kode Nontender: kode_tender
  Kode Non Tender: kode_tender
  Kode Lelang: kode_tender
  kd_lelang: kode_tender
  ID Tender: kode_tender
  ID Lelang: kode_tender
  Nama Tender: nama
  Nama Lelang: nama
  Nama Pekerjaan: nama
  Nama Paket Pekerjaan: nama
  Paket Pekerjaan: nama
  Nilai Pagu Paket: pagu
  Pagu Paket: pagu
  Pagu RUP: pagu
  Nilai Pagu RUP: pagu
  Pagu Dana: pagu
  Nilai HPS Paket: hps
  HPS Paket: hps
  Total HPS: hps
  Harga Perkiraan Sendiri: hps
  alamat_satker: alamat_perangkat_daerah
  SKPD: perangkat_daerah
  Nama SKPD: perangkat_daerah
  Nama OPD: perangkat_daerah
  Nama Perangkat Daerah: perangkat_daerah
  Kategori Pengadaan: jenis
  Jenis Pekerjaan: jenis
  mtd_pemilihan: metode_pemilihan
  Metode Pemilihan Penyedia: metode_pemilihan
  TA: tahun_anggaran
  Pemilihan: _mulai
  Waktu Pemilihan: _mulai
  Waktu Pemilihan Penyedia: _mulai
  Jadwal Pemilihan: _mulai
  Awal Pemilihan: _mulai
  tgl_awal_pemilihan: _mulai
  Bulan: _mulai
  Tanggal Mulai: _mulai
  tgl_buat_paket: _dibuat
  tanggal_buat_paket: _dibuat
  tgl_pengumuman_tender: _diumumkan
  tgl_pengumuman_nontender: _diumumkan
  status_delete_rup: _dihapus
  tipe_swakelola: _swakelola
  Cara Pengadaan: _cara
  status_nontender_pct_ket: _status
  status_nontender: _status
  rup_code: kode_rup
  rup_name: nama
  order_id: kode_tender
  no_paket: kode_tender
  fiscal_year: tahun_anggaran
  funding_source: sumber_dana

penyedia: # SPSE
  Nama Peserta: nama
  Nama Penyedia: nama
  Nama Perusahaan: nama
  Peserta: nama
  NPWP: npwp
  NPWP/NIK: npwp
  NIB: nib
  Alamat: alamat
  Surel: email
  Email: email
  E-mail: email
  Nama Wakil: wakil.nama
  Wakil: wakil.nama
  Jabatan Wakil: wakil.jabatan
  Harga Penawaran: penawaran.harga
  Penawaran: penawaran.harga
  Harga Terkoreksi: penawaran.harga_terkoreksi
  Penawaran Terkoreksi: penawaran.harga_terkoreksi
  Hasil Negosiasi: penawaran.harga_negosiasi
  Harga Negosiasi: penawaran.harga_negosiasi
  Skor Teknis: penawaran.nilai_teknis
  Skor Harga: penawaran.nilai_harga
  Skor Akhir: penawaran.nilai_akhir
  Peringkat: penawaran.peringkat
  Alasan: penawaran.gugur
  Alasan Gugur: penawaran.gugur
  Penyedia: nama
  Perusahaan: nama
  Nama Rekanan: nama
  Nama Pelaku Usaha: nama
  npwp_penyedia: npwp
  NPWP Peserta: npwp
  NPWP Perusahaan: npwp
  Nomor NPWP: npwp
  No NPWP: npwp
  npwp_penyedia_16: _npwp_16
  npwp_16_penyedia: _npwp_16
  npwp16_penyedia: _npwp_16
  NPWP 16: _npwp_16
  nib_penyedia: nib
  nilai_penawaran: penawaran.harga
  nilai_terkoreksi: penawaran.harga_terkoreksi
  Harga Penawaran Terkoreksi: penawaran.harga_terkoreksi
  nilai_negosiasi: penawaran.harga_negosiasi
  kd_tender: _kode_tender
  kd_nontender: _kode_tender
  Kode Tender: _kode_tender
  Kode Lelang: _kode_tender
  ID Tender: _kode_tender

rab: # setiap tabel naskah yang mempunyai harga satuan
  Uraian: uraian
  Uraian Pekerjaan: uraian
  Uraian Kegiatan: uraian
  Uraian Barang: uraian
  Uraian Barang/Jasa: uraian
  Uraian Belanja: uraian
  Jenis Pekerjaan: uraian
  Jenis Barang: uraian
  Jenis Barang/Jasa: uraian
  Macam Pekerjaan: uraian
  Item: uraian
  Item Pekerjaan: uraian
  Nama Item: uraian
  Nama Barang: uraian
  Nama Barang/Jasa: uraian
  Nama Pekerjaan: uraian
  Pekerjaan: uraian
  Rincian: uraian
  Rincian Pekerjaan: uraian
  Deskripsi: uraian
  Description: uraian
  Volume: volume
  Vol: volume
  Volume Pekerjaan: volume
  Volume Jumlah: volume
  Jumlah Volume: volume
  Jumlah Barang: volume
  Kuantitas: volume
  Kwantitas: volume
  Perkiraan Kuantitas: volume
  Banyaknya: volume
  Koefisien: volume
  Qty: volume
  Quantity: volume
  Satuan: satuan
  Sat: satuan
  Stn: satuan
  Satuan Ukuran: satuan
  Unit: satuan
  Harga Satuan: harga_satuan
  Harga Sat: harga_satuan
  Hrg Satuan: harga_satuan
  Hrg Sat: harga_satuan
  H Satuan: harga_satuan
  H Sat: harga_satuan
  Harsat: harga_satuan
  Harga: harga_satuan
  Harga/Unit: harga_satuan
  Harga per Unit: harga_satuan
  Harga per Satuan: harga_satuan
  Harga/Biaya: harga_satuan
  Satuan Harga: harga_satuan
  Biaya Satuan: harga_satuan
  Harga Satuan Pekerjaan: harga_satuan
  Harga Satuan Jumlah: harga_satuan
  Harga Satuan Total: harga_satuan
  Total Harga Satuan: harga_satuan
  Total Harga Sat: harga_satuan
  Jumlah Harga Satuan: harga_satuan
  Total Unit Price: harga_satuan
  Unit Price: harga_satuan
  Jumlah: jumlah
  Jml: jumlah
  Jlh: jumlah
  Jumlah Harga: jumlah
  Jumlah Harga-Harga: jumlah
  Jumlah Harga Pekerjaan: jumlah
  Jml Harga: jumlah
  Jlh Harga: jumlah
  Jumlah Biaya: jumlah
  Jumlah Total: jumlah
  Total: jumlah
  Total Harga: jumlah
  Total Biaya: jumlah
  Harga Total: jumlah
  Harga Jumlah: jumlah
  Sub Total: jumlah
  Subtotal: jumlah
  Total Price: jumlah
  Amount: jumlah

masa: # setiap tabel naskah yang mempunyai tanggal mulai dan selesai, seperti jadwal SPSE
  Tahap: _nama
  Tahapan: _nama
  Nama Tahapan: _nama
  Dari: mulai
  Awal: mulai
  Tgl Awal: mulai
  Tanggal Awal: mulai
  Sampai: selesai
  Sampai Dengan: selesai
  Hingga: selesai
  Akhir: selesai
  Berakhir: selesai
  Tgl Akhir: selesai
  Tanggal Akhir: selesai

daftar_hitam:
  Penyedia: nama
  Nama Penyedia: nama
  Penyedia Barang/Jasa: nama
  Nama Penyedia Barang/Jasa: nama
  Perusahaan: nama
  Nama Perusahaan: nama
  Badan Usaha: nama
  Nama Badan Usaha: nama
  Pelaku Usaha: nama
  Nama Pelaku Usaha: nama
  Nama Peserta: nama
  Rekanan: nama
  Nama Rekanan: nama
  NPWP Penyedia: npwp
  NPWP Perusahaan: npwp
  Nomor NPWP: npwp
  No NPWP: npwp
  NPWP 16: npwp
  NPWP/NIK: npwp
  NITKU: npwp
  Tanggal Berlaku: mulai
  Tgl Berlaku: mulai
  Tanggal Mulai: mulai
  Tgl Mulai: mulai
  Mulai Berlaku: mulai
  Berlaku Mulai: mulai
  Berlaku Sejak: mulai
  Mulai Sanksi: mulai
  Awal Sanksi: mulai
  Tanggal Mulai Sanksi: mulai
  TMT: mulai
  Tanggal Selesai: selesai
  Tgl Selesai: selesai
  Tanggal Berakhir: selesai
  Tgl Berakhir: selesai
  Tanggal Akhir: selesai
  Berakhir: selesai
  Sampai: selesai
  Berlaku Sampai: selesai
  Selesai Sanksi: selesai
  Akhir Sanksi: selesai
  Tanggal Selesai Sanksi: selesai
  Masa Berlaku: masa
  Masa Sanksi: masa
  Masa Berlaku Sanksi: masa
  Status Sanksi: status
  Status Tayang: status
  Tgl Status: tanggal_status
  Tgl Pencabutan: tanggal_pencabutan
  Tanggal Dicabut: tanggal_pencabutan
  Tanggal Pembatalan: tanggal_pencabutan
  No SK: nomor_sk
  SK Penetapan: nomor_sk
  K/L/PD: penetap
  KLPD: penetap
  Ditetapkan Oleh: penetap
  Alamat Penyedia: alamat
