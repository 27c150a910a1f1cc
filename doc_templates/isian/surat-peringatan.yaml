# Isian naskah surat-peringatan: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini, satu isian tiap peringatan.
# Kemajuan dan rencananya mengikuti pemeriksaan kemajuan terakhir, kecuali diketik.

pelengkap:
  judul: Surat peringatan kontrak kritis dan berita acara rapat pembuktian
  kapan: "bila kemajuan pekerjaan tertinggal sampai batas kritis, selama pelaksanaan-kontrak/11"
kop: perangkat-daerah
tahap: kontrak
isian:
  ke: {judul: peringatan ke-, tipe: jumlah}
  rencana: {judul: kemajuan menurut jadwal dalam persen, tipe: bilangan}
  kemajuan: {judul: kemajuan yang dicapai dalam persen, tipe: bilangan}
  rapat: {judul: tanggal rapat pembuktian, tipe: tanggal}
  tempat: {judul: tempat rapat pembuktian, tipe: teks}
  penyebab: {judul: sebab keterlambatan, tipe: paragraf}
  upaya: {judul: upaya mengejar keterlambatan, tipe: paragraf}
  sasaran: {judul: kemajuan yang harus dicapai dalam masa uji coba, tipe: bilangan}
  batas: {judul: akhir masa uji coba, tipe: tanggal}
  capaian: {judul: kemajuan pada akhir masa uji coba, tipe: bilangan, wajib: false}
turunan:
  ketentuan: {sertakan: ketentuan-kontrak}
  ke_berikut: {nilai: sebelumnya.surat_peringatan.ke + 1} # peringatan pertama dapat ditulis di luar program
  ke: {tabel: {baris: [{bila: {ke_berikut: {ada: ya, di_atas: naskah_ke}}, maka: "{ke_berikut}"}, {maka: "{naskah_ke}"}]}}
  urutan: {menurut: {nilai: ke, isi: {"1": pertama, "2": kedua, "3": ketiga}, lain: berikutnya}}
  terakhir: {menurut: {nilai: ke, sejak: {"3": terakhir}}}
  rencana: {pakai: {yang_ada: [sebelumnya.ba_pemeriksaan_termin.rencana]}}
  kemajuan: {pakai: {yang_ada: [sebelumnya.ba_pemeriksaan_termin.kemajuan]}}
  tertinggal: {nilai: rencana dikurangi kemajuan}
  rapat: {pakai: {yang_ada: [tanggal]}}
  pedoman: {menurut: {nilai: tanggal, sejak: {2026-09-22: Lampiran II angka 6.11 Peraturan LKPP Nomor 3 Tahun 2026}}}
  # Peringatan sebelumnya disebut sejauh kasus memuatnya; yang tidak ada tidak ditanyakan di sini.
  tanggal_lalu: {tabel: {baris: [{bila: {sebelumnya.surat_peringatan.tanggal: {ada: ya}}, maka: "{sebelumnya.surat_peringatan.tanggal}"}]}}
  # Templat hanya mencetak nomor yang sudah utuh (`is string`), supaya nomor yang belum diberikan tidak menjadi tempat kosong.
  nomor_lalu: {tabel: {baris: [{bila: {sebelumnya.surat_peringatan.nomor: {ada: ya}}, maka: "Nomor {sebelumnya.surat_peringatan.nomor}"}]}}
  ke_lalu: {tabel: {baris: [{bila: {sebelumnya.surat_peringatan.ke: {ada: ya}}, maka: "{sebelumnya.surat_peringatan.ke}"}, {maka: 0}]}}
  urutan_lalu: {menurut: {nilai: ke_lalu, isi: {"1": pertama, "2": kedua, "3": ketiga}, lain: sebelumnya}}
  sasaran_lalu:
    tabel:
      baris:
        - bila: {sebelumnya.surat_peringatan.sasaran: {ada: ya}, sebelumnya.surat_peringatan.batas: {ada: ya}}
          maka: "{sebelumnya.surat_peringatan.sasaran}"
  batas_lalu: {tabel: {baris: [{bila: {sasaran_lalu: {ada: ya}}, maka: "{sebelumnya.surat_peringatan.batas}"}]}}
  sasaran_terlewat: # menurut capaian yang dicatat, atau kemajuan sesudah masa uji coba itu
    tabel:
      baris:
        - {bila: {sebelumnya.surat_peringatan.capaian: {ada: ya}, sasaran_lalu: {ada: ya, di_atas: sebelumnya.surat_peringatan.capaian}}, maka: 1}
        - {bila: {sasaran_lalu: {ada: ya, di_atas: kemajuan}, batas_lalu: {ada: ya, sebelum: rapat}}, maka: 1}
        - maka: 0
