# Berkas semula tidak lengkap; setelah dilengkapi (baris 5 dan 6) diperiksa lagi pada baris 4 (tafsir AN-44).
# Masa audit bawaan: 20 Mei + 30 hari = 19 Juni.
kasus: berkas-dilengkapi-lalu-diterima
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2020-05-20
fakta:
  berkas_lengkap: [false, true]
  sudah_pelatihan: false
