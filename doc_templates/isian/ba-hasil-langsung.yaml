# Isian naskah ba-hasil-langsung: lihat ../isian.yaml untuk arti kuncinya.
# Satu berita acara untuk setiap pelaku usaha yang diundang, menurut urutannya dalam `penyedia`.

mungkin: [pelaksana-pemilihan, kewajiban-hps, penunjukan-penetap]
fakta: [hasil_penawaran]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
lanjutan: [penunjukan-calon-lain]
premis:
  spk-hasil: [disepakati, tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]
  penunjukan-hasil: [disepakati, tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]
  penunjukan-calon-lain: [ada, tidak-ada]
  penunjukan-penetap: [pelaksana, pa]
isian:
  tempat: {judul: tempat pembuatan berita acara, tipe: teks}
  perpajakan:
    judul: hasil klarifikasi kepatuhan perpajakan
    tipe: pilihan
    pilihan: [patuh, tidak patuh, tidak dapat diklarifikasi, tidak diklarifikasi]
    dinilai: true
  sebab_gagal: {judul: uraian sebab gagal, tipe: paragraf, dinilai: true}
  keterangan: {judul: keterangan lain, tipe: paragraf, wajib: false}
turunan:
  cara: {judul: metode, menurut: {nilai: metode, isi: {penunjukan-langsung: Penunjukan Langsung}, lain: Pengadaan Langsung}}
  tempat: {ambil: {dari: sebelumnya.undangan_langsung, kolom: tempat, ke: naskah_ke}}
  diundang: {judul: pelaku usaha yang diundang, pakai: {yang_ada: [peserta_ini.nama]}}
  sebab_gagal: {pakai: {yang_ada: [peserta_ini.penawaran.gugur]}}
  batas_diundang: {ambil: {dari: sebelumnya.undangan_langsung, kolom: batas_penawaran, ke: naskah_ke}}
  batas_undangan: {judul: batas penawaran dalam undangan, tabel: {baris: [{bila: {batas_diundang: {ada: ya}}, maka: "{batas_diundang}"}]}}
  gagal_dengan:
    judul: pelaku usaha yang pemilihannya gagal
    tabel: {baris: [{bila: {fakta.hasil_penawaran: {ada: ya, selain: [disepakati]}, diundang: {ada: ya}}, maka: "{diundang}"}]}
