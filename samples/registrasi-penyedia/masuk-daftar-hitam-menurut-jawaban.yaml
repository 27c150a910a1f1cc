# Verifikator menjawab bahwa pemohon masuk daftar hitam, maka permohonannya ditolak (baris 9).
# Baris 8 angka 2: "Jika masuk dalam daftar hitam, proses pendaftaran ... tidak dapat dilanjutkan".
kasus: masuk-daftar-hitam-menurut-jawaban
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
penyedia:
  - nama: CV Contoh Dua
    npwp: "00.222.333.4-735.000"
fakta:
  masuk_daftar_hitam: true
