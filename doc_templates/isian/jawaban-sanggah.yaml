# Isian naskah jawaban-sanggah: lihat ../isian.yaml untuk arti kuncinya.

pelengkap:
  judul: Jawaban sanggah
  kapan: "setelah tender-seleksi/14, bila ada sanggah"
  dipicu: {sanggah: [ada], hasil-sanggah: [ditolak, diterima]}
mungkin: [sanggah]
tahap: pemenang
premis:
  sanggah: [ada, {nilai: tidak-ada, kecuali: menerima}]
  hasil-sanggah: [{nilai: ditolak, kecuali: menerima}, {nilai: diterima, kecuali: menolak_tanpa_banding}]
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
  tindak_lanjut:
    judul: tindak lanjut sanggah yang benar
    tipe: pilihan
    pilihan: [evaluasi ulang, penyampaian penawaran ulang, tender ulang, seleksi ulang]
turunan:
  peserta_penyanggah: {judul: peserta yang menyanggah, saring: {dari: peserta, kolom: nama, seperti: penyanggah}}
  alamat_penyanggah: {pakai: {yang_ada: [peserta_penyanggah.alamat]}}
  benar: # dari beberapa jawaban atas sanggah yang diterima, pejabat menyebut yang mana
    tabel:
      baris:
        - {bila: {keputusan.hasil_sanggah: ditolak}, maka: false}
        - {bila: {keputusan.hasil_sanggah: diterima, naskah_sejenis: 1}, maka: true}
  diterima_sebelumnya: {saring: {dari: sebelumnya.jawaban_sanggah, kolom: benar, sama: [true]}}
  kesimpulan: {sertakan: sanggah}
  menolak_tanpa_banding: # menurut Perbup, sanggah yang baru diterima dalam banding juga "diterima"
    judul: surat ini menyatakan sanggah, atau semua pokoknya, tidak benar
    tabel: {baris: [{bila: {menolak: ya, jawaban_sanggah_banding.tanggal: {ada: tidak}}, maka: true}]}
  banding_lima_hari: # sejak Peraturan LKPP 3/2026; naskah peraturan sebelumnya belum dibaca
    tabel: {baris: [{bila: {hari_akun: {sejak: 2026-09-22}}, maka: 1}, {maka: 0}]}
  sebutan_perpres: {sertakan: perpres}
