# Isian naskah ba-pembukaan-penawaran: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini.

pelengkap: {judul: Berita acara pembukaan penawaran, kapan: "pada tender-seleksi/10, ketika penawaran dibuka", sekali: ya}
mungkin: [kuorum-penawaran, kuorum-penawaran-perpanjangan, cepat-perpanjangan]
fakta: [jumlah_penawaran, jumlah_penawaran_perpanjangan]
parameter: [kuorum_penawaran]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
tahap: penawaran
premis:
  cepat-penawaran: [cukup, {nilai: kurang, lalu: [cepat-perpanjangan]}]
  cepat-perpanjangan: [cukup]
isian:
  tempat: {judul: tempat pembukaan, tipe: teks}
  waktu: {judul: waktu pembukaan, tipe: teks}
  tahap: {judul: tahap pembukaan, tipe: teks, wajib: false}
  harga_dibuka: {judul: dibuka/tidaknya harga penawaran, tipe: ya-tidak}
  tidak_dapat_dibuka:
    judul: penawaran yang tidak dapat dibuka
    tipe: daftar
    wajib: false
    kolom:
      peserta: {judul: nama peserta, tipe: teks}
      sebab: {judul: sebab tidak dapat dibuka, tipe: paragraf}
  catatan: {judul: catatan pembukaan, tipe: paragraf, wajib: false}
turunan: # dengan dua file, harga dibuka pada pembukaan kedua
  langkah: {judul: pembukaan keberapa, nilai: naskah_ke kali penilaian.harga_terpisah}
  file_dibuka: {judul: file yang dibuka, menurut: {nilai: langkah, isi: {"1": file I (administrasi dan teknis), "2": file II (harga)}}}
  harga_dibuka: {menurut: {nilai: langkah, isi: {"0": 1, "1": 0, "2": 1}}}
  penawar_dibuka: {judul: penawaran yang harganya dibuka, saring: {dari: penawar, kolom: harga_tertutup, selain: [true]}}
  tanggal_hasil_teknis: {judul: tanggal pengumuman hasil teknis, ambil: {dari: sebelumnya.pengumuman_hasil_teknis, kolom: tanggal}}
  hari_diumumkan: {judul: tanggal pembukaan yang diumumkan, ambil: {dari: sebelumnya.pengumuman_hasil_teknis, kolom: pembukaan_harga}}
  jam_diumumkan: {judul: waktu pembukaan yang diumumkan, ambil: {dari: sebelumnya.pengumuman_hasil_teknis, kolom: waktu}}
  waktu: {tabel: {baris: [{bila: {langkah: 2, jam_diumumkan: {ada: ya}, tanggal: {ada: ya, seperti: hari_diumumkan}}, maka: "{jam_diumumkan}"}]}}
  penawaran_dibuka:
    judul: jumlah penawaran cukup untuk dibuka
    tabel:
      baris:
        - {bila: {keputusan.kuorum_penawaran_perpanjangan: terpenuhi}, maka: true}
        - {bila: {keputusan.kuorum_penawaran_perpanjangan: {ada: ya}}, maka: false}
        - {bila: {keputusan.kuorum_penawaran: kurang}, maka: false}
        - {maka: true}
