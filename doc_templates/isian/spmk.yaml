# Isian naskah spmk: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
premis:
  surat-perintah: [spmk]
  kontrak-perintah: [spmk]
