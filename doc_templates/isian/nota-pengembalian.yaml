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
isian:
  uraian: {judul: alasan penolakan atau hal yang harus diperbaiki, tipe: paragraf, dinilai: true}
turunan:
  dikembalikan_ppk: # salinan lama milik kantor masih memakainya
    judul: yang mengembalikan adalah PPK
    tabel:
      baris:
        - {bila: {keputusan.persetujuan_adendum: ditolak}, maka: true}
        - {bila: {keputusan.swakelola_hasil: diperbaiki}, maka: true}
        - {maka: false}
