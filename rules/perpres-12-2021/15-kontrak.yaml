# Yang diubah Perpres 12/2021 dalam SOP kontrak-nasional.

dicabut:
  - id: kontrak-diperiksa-pjphp
    menurut:
      - {tempat: Pasal I angka 8, kutipan: Pasal 15 dihapus}
    isi: PjPHP/PPHP dan pemeriksaan administratifnya ditiadakan.
