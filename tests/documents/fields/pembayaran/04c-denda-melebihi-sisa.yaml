kasus: denda-melebihi-sisa
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-06-02
paket: {nama: Paket Contoh, jenis: barang, metode: pengadaan-langsung, pagu: 111000000, hps: 111000000, perangkat_daerah: Dinas Kesehatan,
  kode_rekening: 5.1.02.01.01.0025, sumber_dana: APBD, tahun_anggaran: 2026}
penyedia:
- nama: CV Contoh
  npwp: 00.222.333.4-735.000
  alamat: Jalan Contoh 1
  wakil: {nama: Nama Direktur, jabatan: Direktur}
  penawaran: {harga: 111000000, peringkat: 1}
fakta: {hasil_disetujui: ya, anggaran_tersedia: ya, hasil_sesuai: ya}
isian:
  kontrak:
    nomor: 1/K
    tanggal: 2026-06-02
    mulai: 2026-06-02
    selesai: 2026-07-30
    masa_hari: 59
    rekening: {bank: Bank Contoh, nomor: '0001'}
    termin:
    - {tahapan: Pengiriman, persen: 95}
    - {tahapan: Pemasangan, persen: 5}
  ba-pemeriksaan-hasil: {nomor: 1/BAPH, tanggal: 2026-11-19, permohonan_tanggal: 2026-11-19}
  bast: {nomor: 1/BAST, tanggal: 2026-11-19}
  ba-pembayaran:
  - {nomor: BAP/0728, tanggal: 2026-07-28, tagihan: 1/TAG, kemajuan: 95}
  - {nomor: BAP/1120, tanggal: 2026-11-20, tagihan: 2/TAG}
  perhitungan-denda: {nomor: 1/DENDA, tanggal: 2026-11-19}
