# Berkas pelaku usaha sesuai dan diterima, beserta data semua naskahnya (baris 8, 10, dan 12b).
# Daftar hitam memuat pelaku usaha lain saja, maka "proses pendaftaran dilanjutkan" (baris 8 angka 1).
kasus: pendaftaran-dengan-naskah-lengkap
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020
tanggal: 2020-09-21

pejabat:
  verifikator_lpse:
    nama: Nama Verifikator LPSE Contoh
    nip: "000000000000000017"
    pangkat: Penata Muda (III/a)
    jabatan: Verifikator LPSE

penyedia:
  - nama: CV Contoh Sembilan
    npwp: "00.999.111.2-735.000"
    nib: "0000000000099"
    alamat: Jalan Contoh Nomor 19, Paringin
    wakil: {nama: Nama Wakil Sembilan, jabatan: Direktur}

daftar_hitam:
  - npwp: "00.222.333.4-735.000"
    nama: CV Contoh Dua
    mulai: 2020-01-01
    selesai: 2021-12-31

fakta:
  berkas_sesuai: true
  terdaftar_lpse_lain: false

isian:
  hasil-daftar-hitam:
    nomor: 027/118/CEK-DH/PBJ/IX/2020
    tanggal: 2020-09-21
    jam: 10.05 WITA
    sumber: portal daftar hitam nasional
    tangkapan_layar: cek-daftar-hitam-2020-09-21-1005.png (terlampir)
  checklist-penyedia:
    nomor: 027/119/CEKLIS-PEN/PBJ/IX/2020
    tanggal: 2020-09-21
    ktp:
      ada: true
      sesuai_asli: true
    npwp:
      ada: true
      sesuai_asli: true
    tdp_nib:
      ada: true
      sesuai_asli: true
      catatan: Berupa NIB
    izin_usaha:
      ada: true
      sesuai_asli: true
    akta:
      ada: true
      sesuai_asli: true
      catatan: Akta pendirian; belum pernah diubah
  tanda-terima-berkas:
    nomor: 027/120/TT-BERKAS/PBJ/IX/2020
    tanggal: 2020-09-21
    berkas:
      - uraian: Fotokopi KTP direktur
        jumlah: 1 lembar
      - uraian: Fotokopi NPWP perusahaan
        jumlah: 1 lembar
      - uraian: Fotokopi NIB
        jumlah: 1 lembar
      - uraian: Fotokopi surat izin usaha perdagangan
        jumlah: 1 lembar
      - uraian: Fotokopi akta pendirian
        jumlah: 1 berkas
        keterangan: Beserta pengesahannya
