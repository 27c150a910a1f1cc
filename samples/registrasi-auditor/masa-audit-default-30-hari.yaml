# Tanpa masa akhir audit berlaku 30 hari kalender sejak akun dibuat: 1 April + 30 hari = 1 Mei (tafsir AN-36).
# Baris 7: "Jika masa akhir audit tidak dicantumkan, maka Masa Akhir audit akan diberikan selama 30 hari".
kasus: masa-audit-default-30-hari
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  berkas_lengkap: true
  sudah_pelatihan: true
