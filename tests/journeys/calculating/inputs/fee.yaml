fakta:
  lunas: ya
kasus: salinan
permintaan:
  butir:
  - dikecualikan: tidak
    lembar: 100
    uraian: Laporan keuangan
  - dikecualikan: tidak
    lembar: 20
    uraian: Rencana kerja
  - dikecualikan: ya
    lembar: 8
    uraian: Rekam medis
sop: informasi
tanggal: 2026-12-18
isian:
  tagihan: {tanggal: 2026-12-18}
  tanda-lunas: {tanggal: 2026-12-21}
