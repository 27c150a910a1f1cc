# Isian naskah ba-penjelasan-kualifikasi: lihat ../isian.yaml untuk arti kuncinya.

atas_permintaan: ya
isian:
  tempat: {judul: tempat pemberian penjelasan, tipe: teks}
  waktu: {judul: waktu pemberian penjelasan, tipe: teks}
  pokok_penjelasan:
    judul: pokok penjelasan
    tipe: daftar
    kolom:
      uraian: {judul: pokok penjelasan, tipe: paragraf}
  tanya_jawab:
    judul: pertanyaan dan jawaban
    tipe: daftar
    boleh_kosong: true
    kolom:
      peserta: {judul: peserta, tipe: teks}
      pertanyaan: {judul: pertanyaan, tipe: paragraf}
      jawaban: {judul: jawaban, tipe: paragraf}
turunan:
  penjelasan:
    saring:
      dari: sebelumnya.jadwal_pemilihan.tahapan
      kolom: tahap
      sama: [Pemberian penjelasan kualifikasi, Penjelasan kualifikasi, Penjelasan dokumen kualifikasi, Penjelasan Dokumen Prakualifikasi]
  waktu: {cadangan: true, kalimat: {bunyi: "{penjelasan.jam_mulai} s.d. {penjelasan.jam_selesai} {sebelumnya.jadwal_pemilihan.zona_waktu}"}}
