# Isian naskah ba-penyelesaian-penolakan: lihat ../isian.yaml untuk arti kuncinya.

pelengkap:
  judul: Berita acara penyelesaian penolakan hasil pemilihan
  kapan: di luar tender dan seleksi, setelah hasil pemilihan yang ditolak dibahas atau diputuskan
  dipicu: {kontrak-perselisihan: [diterima, diulang]}
  diminta: tidak
kop: perangkat-daerah
keputusan: [kontrak-perselisihan]
isian:
  cara: {judul: cara penyelesaian, tipe: pilihan, dinilai: true, pilihan: [pembahasan bersama, keputusan PA/KPA]}
  keterangan: {judul: keterangan lain, tipe: paragraf, wajib: false}
