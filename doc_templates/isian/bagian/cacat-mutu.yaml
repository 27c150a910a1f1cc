# Masa tanggung jawab atas cacat mutu diisi dalam isian.kontrak. Nama ini tetap ada untuk salinan templat milik kantor.

turunan:
  cacat_mutu_bulan: {pakai: {yang_ada: [kontrak.cacat_mutu_bulan]}}
