# Auditor telah melengkapi berkasnya (baris 6); pemeriksaan keduanya pada baris 4 belum ada.
kasus: berkas-auditor-pemeriksaan-ulang-ditunggu
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  berkas_lengkap: false
