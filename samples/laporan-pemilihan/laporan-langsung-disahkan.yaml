# Kepala Bagian PBJ langsung menyetujui draf laporan.
# Baris 4: "jika setuju laporan ditandatangani dan disahkan".
kasus: laporan-langsung-disahkan
sop: laporan-pemilihan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
fakta:
  laporan_disetujui: true
