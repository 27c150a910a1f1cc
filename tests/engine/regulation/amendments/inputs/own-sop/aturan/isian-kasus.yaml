isian_kasus:
  - {id: pemohon.nama, judul: nama perusahaan}
  - {id: pemohon.npwp_baru, judul: NPWP baru}
