# Dua dari tiga penawaran di bawah 80% HPS, yaitu Rp704.000.000: surat dibuat.
kasus: dua-rendah
sop: tender-seleksi
tanggal: 2026-11-02
paket:
  nama: Pengadaan Meja dan Kursi Sekolah
  jenis: barang
  pagu: 900000000
  hps: 880000000
  perangkat_daerah: Dinas Pendidikan
  kelompok_kerja: Kelompok Kerja Pemilihan I
  metode_pemilihan: "Tender, harga terendah"
fakta: {perubahan_dokumen: [], jumlah_penawaran: 3, ada_sanggah: tidak}
penyedia:
  - {nama: CV Contoh Jati, penawaran: {harga: 690000000, memenuhi: ya}, pembuktian: {sesuai: ya}}
  - {nama: CV Contoh Ulin, penawaran: {harga: 850000000, memenuhi: ya}, pembuktian: {sesuai: ya}}
  - {nama: PT Contoh Rotan, penawaran: {harga: 701500000, memenuhi: ya}, pembuktian: {sesuai: ya}}
isian:
  surat-harga-rendah: {tanggal: 2026-11-18}
