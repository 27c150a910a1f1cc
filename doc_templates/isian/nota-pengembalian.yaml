# Isian naskah nota-pengembalian: lihat ../isian.yaml untuk arti kuncinya.

pelengkap:
  judul: Nota penolakan atau pengembalian
  kapan: setiap kali usulan ditolak, atau dokumen atau hasil pekerjaan dikembalikan, dan barisnya tidak mempunyai naskah untuk itu
  dipicu:
    persetujuan-adendum: [ditolak]
    persetujuan-rencana-kinerja: [perbaikan]
    spk-reviu: [tidak-lengkap]
    penunjukan-reviu: [tidak-lengkap]
    swakelola-hasil: [diperbaiki]
  diminta: tidak
kop_menurut:
  persetujuan-adendum: {ditolak: perangkat-daerah}
  swakelola-hasil: {diperbaiki: perangkat-daerah}
  pelaksana-pemilihan: {pejabat-pengadaan: perangkat-daerah}
mungkin: [persetujuan-adendum, persetujuan-rencana-kinerja, spk-reviu, penunjukan-reviu, swakelola-hasil]
isian:
  uraian: {judul: alasan penolakan atau hal yang harus diperbaiki, tipe: paragraf, dinilai: true}
turunan:
  persiapan_tidak_lengkap:
    judul: dokumen persiapan pengadaan tidak lengkap
    tabel:
      baris:
        - {bila: {keputusan.spk_reviu: tidak-lengkap}, maka: true}
        - {bila: {keputusan.penunjukan_reviu: tidak-lengkap}, maka: true}
        - {maka: false}
  dikembalikan_ppk:
    judul: yang mengembalikan adalah PPK
    tabel:
      baris:
        - {bila: {keputusan.persetujuan_adendum: ditolak}, maka: true}
        - {bila: {keputusan.swakelola_hasil: diperbaiki}, maka: true}
        - {maka: false}
