# Isian naskah catatan-eskalasi: lihat ../isian.yaml untuk arti kuncinya.

pelengkap:
  judul: Catatan keputusan eskalasi risiko
  kapan: setiap kali risiko yang dieskalasi diputuskan pada pengelolaan-risiko/13
  dipicu: {keputusan-eskalasi: [penanganan-lanjutan, ditolerir]}
  diminta: tidak
isian:
  risiko: {judul: risiko yang dieskalasi, tipe: paragraf, wajib: false} # bila tidak diketik: yang diusulkan laporan konsolidasi
  pertimbangan: {judul: pertimbangan keputusan, tipe: paragraf, dinilai: true, wajib: false}
turunan:
  laporan_lalu: {judul: laporan konsolidasi, saring: {dari: sebelumnya.laporan_konsolidasi_risiko, kolom: tanggal, ada: true}}
  hari_laporan: {judul: tanggal laporan konsolidasi, ambil: {dari: laporan_lalu, kolom: tanggal}}
  diusulkan: {judul: risiko yang diusulkan untuk dieskalasi, saring: {dari: laporan_lalu.risiko, kolom: usul, sama: [eskalasi]}}
