# Isian naskah spp: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
premis:
  surat-perintah: [spp]
  kontrak-perintah: [spp]
isian:
  syarat_kemas: {judul: syarat pengemasan, tipe: paragraf, wajib: false}
turunan:
  butir: {sertakan: butir-kontrak}
