# Baris 7 memuat dua keputusan: masa audit sudah diputus, aktivasi menunggu keterangan pelatihan.
kasus: keterangan-pelatihan-ditunggu
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  berkas_lengkap: true
  masa_audit_selesai: 2020-06-15
