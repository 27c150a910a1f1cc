# NPWP pemohon tidak ada dalam daftar hitam: pendaftarannya sebagai penyedia dilanjutkan.
# Coba: ganti `nama` dan `npwp` pemohon dengan yang ada dalam `daftar_hitam`. Pendaftarannya ditolak.
kasus: daftar-hitam-bersih
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020 # Perbup saja; `berlaku` menambahkan hukum nasional
tanggal: 2020-09-21 # hari kasus mulai

penyedia:
  - nama: CV Contoh Sembilan
    npwp: "00.999.111.2-735.000"
    nib: "0000000000099"
    alamat: Jalan Contoh Nomor 19, Paringin
    wakil: {nama: Nama Wakil Sembilan, jabatan: Direktur}

daftar_hitam:
  - nama: CV Contoh Dua
    npwp: "00.222.333.4-735.000"
    mulai: 2020-04-01
    selesai: 2021-03-31
    nomor_sk: 800/31/Dinkes/2020
    penetap: Kepala Dinas Kesehatan selaku Pengguna Anggaran

fakta:
  berkas_sesuai: ya
  terdaftar_lpse_lain: tidak

isian:
  hasil-daftar-hitam:
    tanggal: 2020-09-21
    jam: 10.05 WITA
    sumber: portal daftar hitam nasional
    tangkapan_layar: cek-daftar-hitam.png (terlampir)
  checklist-penyedia:
    tanggal: 2020-09-21
    ktp: {ada: ya, sesuai_asli: ya}
    npwp: {ada: ya, sesuai_asli: ya}
    tdp_nib: {ada: ya, sesuai_asli: ya}
    izin_usaha: {ada: ya, sesuai_asli: ya}
    akta: {ada: ya, sesuai_asli: ya}
  tanda-terima-berkas:
    tanggal: 2020-09-21
    berkas:
      - {uraian: Fotokopi KTP direktur, jumlah: 1 lembar}
      - {uraian: Fotokopi NPWP perusahaan, jumlah: 1 lembar}
      - {uraian: Fotokopi NIB, jumlah: 1 lembar}
      - {uraian: Fotokopi izin usaha, jumlah: 1 lembar}
      - {uraian: Fotokopi akta pendirian, jumlah: 1 berkas}
