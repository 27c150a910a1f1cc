# Sanggah dinyatakan benar: hasil pemilihan tidak diteruskan kepada PPK (baris 15), dan kasus berstatus kembali.
# Evaluasi atau tender ulang dijalankan sebagai putaran berikutnya (tafsir AN-57).
kasus: sanggah-diterima-hasil-dikembalikan
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100001"
  nama: Pembangunan Gedung Rawat Inap RSUD
  jenis: konstruksi
  pagu: 18500000000
  hps: 18250000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 4
  ada_sanggah: true
  sanggah_diterima: true
