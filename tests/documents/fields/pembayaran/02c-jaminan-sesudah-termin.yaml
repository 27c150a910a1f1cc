kasus: jaminan-sesudah-termin
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-09-01
paket: {nama: Paket Contoh, jenis: konstruksi, metode: pengadaan-langsung, pagu: 199800000, hps: 199800000, perangkat_daerah: Dinas
    Kesehatan, kode_rekening: 5.1.02.01.01.0025, sumber_dana: APBD, tahun_anggaran: 2026}
penyedia:
- nama: CV Contoh
  npwp: 00.222.333.4-735.000
  alamat: Jalan Contoh 1
  wakil: {nama: Nama Direktur, jabatan: Direktur}
  penawaran: {harga: 199800000, peringkat: 1}
  skala: kecil
  sertifikat_konstruksi: ya
  pkp: ya
fakta: {hasil_disetujui: ya, anggaran_tersedia: ya, hasil_sesuai: ya}
isian:
  kontrak:
    nomor: 1/K
    tanggal: 2026-09-01
    mulai: 2026-09-01
    selesai: 2026-10-20
    masa_hari: 50
    rekening: {bank: Bank Contoh, nomor: '0001'}
    termin:
    - {tahapan: Kemajuan 50%, persen: 50}
    - {tahapan: Serah terima pertama, persen: 50}
    jaminan:
    - {jenis: pemeliharaan, penerbit: Bank Contoh, nomor: J-1, nilai: 9990000, mulai: 2026-10-20, selesai: 2027-05-20}
  ba-pemeriksaan-hasil: {nomor: 1/BAPH, tanggal: 2026-10-20, permohonan_tanggal: 2026-10-20}
  ba-pembayaran:
  - {nomor: BAP/0925, tanggal: 2026-09-25, tagihan: 1/TAG, kemajuan: 55}
  - {nomor: BAP/1021, tanggal: 2026-10-21, tagihan: 2/TAG}
  bast-pertama:
    nomor: PHO
    tanggal: 2026-10-20
    tempat: Lokasi pekerjaan
    cacat_kecil: []
    cara_retensi: retensi 5% ditahan
