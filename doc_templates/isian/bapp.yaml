# Isian naskah bapp: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [adendum]
fakta: [perubahan_dokumen]
tanpa_keputusan_bila: [pelaksana-pemilihan]
kop_menurut: {pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}}
premis: {adendum: [tanpa-perubahan, adendum, persetujuan-ppk]}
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
  penjelasan: {saring: {dari: sebelumnya.jadwal_pemilihan.tahapan, kolom: tahap, sama: [Pemberian penjelasan]}}
  waktu_dijadwalkan: {kalimat: {bunyi: "{penjelasan.jam_mulai} s.d. {penjelasan.jam_selesai} {sebelumnya.jadwal_pemilihan.zona_waktu}"}}
  diumumkan: {saring: {dari: sebelumnya.pengumuman_tender.jadwal, kolom: tahapan, sama: [Pemberian penjelasan]}}
  waktu: {pakai: {yang_ada: [waktu_dijadwalkan, diumumkan.waktu]}}
