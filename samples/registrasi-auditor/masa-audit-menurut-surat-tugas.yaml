# Masa akhir audit tercantum dalam surat tugas dan pelatihannya sudah diikuti, maka akun diaktifkan.
# Baris 7: "Aktivasi akan dilakukan jika Auditor/ Pemeriksa/ Penyidik telah mengikuti pelatihan ..."
kasus: masa-audit-menurut-surat-tugas
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  berkas_lengkap: true
  masa_audit_selesai: 2020-06-15
  sudah_pelatihan: true
