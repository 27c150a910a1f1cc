# PPK meminta Jabfung PPBJ mendampingi penyusunan HPS (baris 6 dan 7).
# Baris 5 huruf a: "Jika diperlukan meminta pendampingan penyusunan HPS dan rancangan kontrak."
kasus: hps-disusun-dengan-pendampingan
sop: persiapan-pengadaan
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100001"
  nama: Pembangunan Gedung Rawat Inap RSUD
  jenis: konstruksi
  pagu: 18500000000
  hps: 18250000000
  perangkat_daerah: Dinas Kesehatan
fakta:
  spek_rab_disetujui: true
  perlu_pendampingan: true
