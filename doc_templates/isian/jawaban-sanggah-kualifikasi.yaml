# Isian naskah jawaban-sanggah-kualifikasi: lihat ../isian.yaml untuk arti kuncinya.

pelengkap:
  judul: Jawaban sanggah kualifikasi
  kapan: setelah pengumuman hasil kualifikasi, bila ada sanggah
  dipicu: {sanggah-kualifikasi: [ditolak, diterima]}
keputusan: [sanggah-kualifikasi]
premis: {sanggah-kualifikasi: [{nilai: ditolak, kecuali: menerima}, {nilai: diterima, kecuali: menolak}]}
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  penyanggah: {judul: nama penyanggah, tipe: teks}
  alamat_penyanggah: {judul: alamat penyanggah, tipe: teks}
  nomor_sanggah: {judul: nomor surat sanggah, tipe: teks}
  tanggal_sanggah: {judul: tanggal surat sanggah, tipe: tanggal}
  pokok_sanggah:
    judul: pokok sanggah
    tipe: daftar
    kolom:
      uraian: {judul: pokok sanggah, tipe: paragraf}
      jawaban: {judul: jawaban, tipe: paragraf, dinilai: true}
      benar: {judul: pokok ini dinyatakan benar, tipe: ya-tidak}
  benar: {judul: sanggah dinyatakan benar dan diterima, tipe: ya-tidak}
turunan:
  peserta_penyanggah: {judul: peserta yang menyanggah, saring: {dari: peserta, kolom: nama, seperti: penyanggah}}
  alamat_penyanggah: {pakai: {yang_ada: [peserta_penyanggah.alamat]}}
  benar: # dari beberapa jawaban atas sanggah yang diterima, pejabat menyebut yang mana
    tabel:
      baris:
        - {bila: {keputusan.sanggah_kualifikasi: ditolak}, maka: false}
        - {bila: {keputusan.sanggah_kualifikasi: diterima, naskah_sejenis: 1}, maka: true}
  diterima_sebelumnya: {saring: {dari: sebelumnya.jawaban_sanggah_kualifikasi, kolom: benar, sama: [true]}}
  kesimpulan: {sertakan: sanggah}
