# Akun dibuat tetapi belum diaktifkan, sebab pelatihannya belum diikuti (baris 7, tafsir AN-37).
kasus: akun-menunggu-pelatihan
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  berkas_lengkap: true
  masa_audit_selesai: 2020-07-31
  sudah_pelatihan: false
