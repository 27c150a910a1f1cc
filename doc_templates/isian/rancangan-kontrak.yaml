# Isian naskah rancangan-kontrak: lihat ../isian.yaml untuk arti kuncinya.
# Syaratnya dibaca dari isian.kontrak, sama seperti surat perjanjian dan SPK. Penyedia, harga, dan tanggal kontrak tidak dibaca,
# sehingga rancangan yang sudah terbit tetap benar sesudah pemilihan.

atas_permintaan: ya
kop: perangkat-daerah
mungkin: [bentuk-kontrak]
di_luar_baris:
  judul: Rancangan kontrak
  kapan: sebelum penyedia diundang, bila kontraknya berupa SPK atau surat perjanjian
  sesudah: {bentuk-kontrak: [spk, surat-perjanjian]}
isian:
  bentuk: {judul: bentuk kontrak yang dirancang, tipe: pilihan, pilihan: [surat perjanjian, surat perintah kerja]}
turunan:
  bentuk:
    tabel:
      baris:
        - {bila: {kontrak.bentuk: {ada: ya, sama: [surat perintah kerja]}}, maka: surat perintah kerja}
        - {bila: {kontrak.bentuk: {ada: ya, sama: [surat perjanjian]}}, maka: surat perjanjian}
        - {bila: {keputusan.bentuk_kontrak: spk}, maka: surat perintah kerja}
        - maka: surat perjanjian
  sskk: {pakai: {yang_ada: [kontrak.sskk]}}
  urutan_dokumen: {pakai: {yang_ada: [kontrak.urutan_dokumen]}}
  cacat_mutu: {sertakan: cacat-mutu}
  besar_jaminan: {sertakan: jaminan}
  bertahun_jamak: {judul: kontrak tahun jamak, tabel: {baris: [{bila: {tahun_jamak: {ada: ya, sama: [ya]}}, maka: 1}, {maka: 0}]}}
  tahun_rancangan: {tahun: {dari: tanggal}}
  mendahului_anggaran:
    judul: rancangan disusun sebelum tahun anggaran
    tabel: {baris: [{bila: {tahun_anggaran: {ada: ya, di_atas: tahun_rancangan}}, maka: 1}, {maka: 0}]}
  lingkup_spk: # seperti SPK-nya kelak, yang merinci pekerjaan dalam tabel
    judul: lingkup pekerjaan
    tabel: {baris: [{bila: {kontrak.lingkup: {ada: ya}}, maka: "{kontrak.lingkup}"}, {maka: "{nama_paket}"}]}
