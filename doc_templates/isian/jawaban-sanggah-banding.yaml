# Isian naskah jawaban-sanggah-banding: lihat ../isian.yaml untuk arti kuncinya.

pelengkap:
  judul: Jawaban sanggah banding
  kapan: "setelah jawaban sanggah pekerjaan konstruksi, bila ada sanggah banding"
  dipicu: {sanggah-banding: [ditolak, diterima]}
kop: perangkat-daerah
mungkin: [sanggah]
tahap: pemenang
premis:
  sanggah: [ada, {nilai: tidak-ada, kecuali: menerima}]
  hasil-sanggah: [ditolak, {nilai: diterima, kecuali: menolak}] # Perbup hanya menanyakan hasil akhirnya
  sanggah-banding: [{nilai: ditolak, kecuali: menerima}, {nilai: diterima, kecuali: menolak}]
isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
  penyanggah: {judul: nama penyanggah, tipe: teks}
  alamat_penyanggah: {judul: alamat penyanggah, tipe: teks}
  nomor_sanggah_banding: {judul: nomor surat sanggah banding, tipe: teks}
  tanggal_sanggah_banding: {judul: tanggal surat sanggah banding, tipe: tanggal}
  nomor_jawaban_sanggah: {judul: nomor jawaban sanggah, tipe: teks}
  tanggal_jawaban_sanggah: {judul: tanggal jawaban sanggah, tipe: tanggal}
  jaminan_nilai: {judul: nilai jaminan sanggah banding, tipe: rupiah, wajib: false}
  pokok_sanggah:
    judul: pokok sanggah banding
    tipe: daftar
    kolom:
      uraian: {judul: pokok sanggah banding, tipe: paragraf}
      jawaban: {judul: jawaban, tipe: paragraf, dinilai: true}
      benar: {judul: pokok ini dinyatakan benar, tipe: ya-tidak}
  benar: {judul: sanggah banding dinyatakan benar dan diterima, tipe: ya-tidak}
  tindak_lanjut:
    judul: tindak lanjut sanggah banding yang benar
    tipe: pilihan
    pilihan: [evaluasi ulang, penyampaian penawaran ulang, tender ulang]
turunan:
  banyak_jawaban: {banyak: {dari: sebelumnya.jawaban_sanggah}}
  # Dari beberapa jawaban sanggah, pejabat menyebut yang mana.
  nomor_jawaban_sanggah: {tabel: {baris: [{bila: {banyak_jawaban: 1}, maka: "{jawaban_sanggah.nomor}"}]}}
  tanggal_jawaban_sanggah: {tabel: {baris: [{bila: {banyak_jawaban: 1}, maka: "{jawaban_sanggah.tanggal}"}]}}
  benar: # dari beberapa jawaban atas sanggah yang diterima, pejabat menyebut yang mana
    tabel:
      baris:
        - {bila: {keputusan.sanggah_banding: ditolak}, maka: false}
        - {bila: {keputusan.sanggah_banding: diterima, naskah_sejenis: 1}, maka: true}
  diterima_sebelumnya: {saring: {dari: sebelumnya.jawaban_sanggah_banding, kolom: benar, sama: [true]}}
  kesimpulan: {sertakan: sanggah}
