# Isian naskah laporan-reviu-spek-rab: lihat ../isian.yaml untuk arti kuncinya.
# HPS tidak dimuat: HPS baru disusun pada baris 5, sesudah laporan ini disetujui.

kop: perangkat-daerah
mungkin: [persetujuan-spek-rab]
premis: {persetujuan-spek-rab: [ditolak]}
isian:
  nilai_rab: {judul: nilai perkiraan biaya/RAB (termasuk PPN), tipe: rupiah}
  dibantu_jf: {judul: dibantu Jabfung PPBJ, tipe: ya-tidak, wajib: false}
  butir_reviu:
    judul: butir reviu
    tipe: daftar
    kolom:
      uraian: {judul: butir reviu, tipe: teks}
      sesuai: {judul: hasil reviu, tipe: ya-tidak}
      temuan: {judul: temuan, tipe: paragraf, dinilai: true, wajib: false}
      rekomendasi: {judul: rekomendasi, tipe: paragraf, dinilai: true, wajib: false}
  kesimpulan: {judul: kesimpulan reviu, tipe: paragraf, dinilai: true}
turunan:
  butir_reviu:
    setiap:
      dari: butir_reviu
      dengan: {lalu: sebelumnya.laporan_reviu_spek_rab.butir_reviu}
      turunan:
        uraian: {pakai: {yang_ada: [lalu.uraian]}}
  sebutan_metode: {sertakan: metode-rencana}
