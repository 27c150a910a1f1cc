# Isian naskah spk: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini, sebagai ganti surat perjanjian.
# Nilai, masa, dan rincian pekerjaan diisi dalam isian.kontrak, karena dibaca juga oleh naskah sesudahnya.

pelengkap:
  judul: Surat perintah kerja dengan syarat umumnya
  kapan: "pada pelaksanaan-kontrak/9, bila nilainya cukup dengan surat perintah kerja"
  dasar: Pasal 28 Peraturan Presiden Nomor 16 Tahun 2018
  menggantikan: [kontrak]
  menetapkan: {kontrak.bentuk: surat perintah kerja}
kop: perangkat-daerah
mungkin: [kewajiban-jaminan-pelaksanaan]
tahap: kontrak
premis: {kontrak-bentuk: [spk, surat-pesanan]} # SPK boleh menyertai surat pesanan
isian:
  undangan: {judul: nomor dan tanggal undangan pengadaan langsung, tipe: teks}
  undangan_tanggal: {judul: tanggal undangan pengadaan langsung, tipe: tanggal, wajib: false}
  bahpl: {judul: nomor dan tanggal berita acara hasil pengadaan langsung, tipe: teks}
  bahpl_tanggal: {judul: tanggal berita acara hasil pengadaan langsung, tipe: tanggal, wajib: false}
  cacat_mutu_bulan: {judul: tanggung jawab cacat mutu dalam bulan, tipe: jumlah} # nama lama isian.kontrak.cacat_mutu_bulan
turunan:
  cacat_mutu: {sertakan: cacat-mutu}
  undangan: {kalimat: {bunyi: "{sebelumnya.undangan_langsung.nomor} tanggal {sebelumnya.undangan_langsung.tanggal}"}}
  hasil_langsung: {kalimat: {bunyi: "{sebelumnya.ba_hasil_langsung.nomor} tanggal {sebelumnya.ba_hasil_langsung.tanggal}"}}
  hasil_pemilihan: {kalimat: {bunyi: "{sebelumnya.bahp.nomor} tanggal {sebelumnya.bahp.tanggal}"}}
  bahpl: {pakai: {yang_ada: [hasil_langsung, hasil_pemilihan]}}
  syarat: {sertakan: perjanjian}
  nama_metode: {sertakan: metode-langsung}
