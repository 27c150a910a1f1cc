# The actors of the tables.

peran:
  - {id: kasubbag-pembinaan, nama: Kepala Subbagian Pembinaan}
  - {id: kelompok-kerja, nama: Kelompok Kerja}
